import { GRADING_WORKLOAD_KEYS } from '../client-driver.ts'
import type { BugSearchRun } from './search-run.ts'

/** A kind of action that the bug search can take next. `moves.ts` implements each. */
export type BugSearchMove =
  | 'elect'
  | 'nominate'
  | 'request'
  | 'partition'
  | 'heal'
  | 'cut'
  | 'restart'
  | 'replay'
  | 'duplicateEach'
  | 'delayReplies'
  | 'loseResponse'
  | 'reconnect'
  | 'timeout'
  | 'otherFault'
  | 'wait'

/** The random choices that hold for a whole run. Each run omits some moves and favours others (Groce et al. 2012). */
export interface SwarmConfig {
  /** The moves to pick from. A move is listed once for each unit of its weight. */
  readonly moves: readonly BugSearchMove[]
  /** The moves that can happen in the middle of another move. By default, the simple ones among `moves`. */
  readonly interleaved?: readonly BugSearchMove[]
  /** The number of moves. */
  readonly length: number
  readonly keys: readonly string[]
  /** The probabilities that a request is a read, and that many requests are sent at once. */
  readonly reads: number
  readonly bursts: number
  /** The probability that a move ends after a few events, and not when the network is idle. */
  readonly earlyStopRate: number
  readonly burstSize: number
  /** The probability that a new leader is immediately cut off from some of the servers that it needs. */
  readonly divergence: number
}

export function randomSwarmConfig({ rng, model, challenge }: BugSearchRun): SwarmConfig {
  const hasDuplicates = model.duplicates || model.repeatedRequests
  const weight = (isAllowed: boolean, ...options: readonly number[]) => (isAllowed ? rng.pick(options) : 0)
  const hasOldMessages = model.delays || hasDuplicates
  const weights: Readonly<Record<BugSearchMove, number>> = {
    elect: weight(model.hasElections, 2, 6, 6),
    nominate: weight(model.hasElections, 0, 0, 1, 4),
    request: weight(challenge.clients > 0, 1, 3, 5) * (model.hasElections ? 1 : 2),
    partition: weight(model.partitions, 0, 1, 3),
    heal: weight(model.partitions, 0, 1, 2),
    cut: weight(model.partitions, 0, 0, 1, 2),
    restart: weight(model.crashes, 0, 0, 1, 4),
    replay: weight(hasOldMessages, 0, 1, 1, 4),
    duplicateEach: weight(hasDuplicates, 0, 0, 0, 0, 0, 1),
    delayReplies: weight(model.delays && model.partitions, 0, 1, 1, 3),
    loseResponse: weight(model.repeatedRequests && model.partitions, 0, 1, 3),
    reconnect: weight(hasOldMessages, 0, 0, 1, 2),
    timeout: weight(model.earlyTimers || model.repeatedRequests, 0, 0, 1, 2),
    otherFault: weight(challenge.faults.length > 0, 0, 0, 0, 1),
    wait: model.hasElections ? rng.pick([0, 0, 0, 0, 1]) : rng.pick([1, 1, 3]),
  }
  // Some runs are about late duplicates, and half of those have no other fault.
  if (hasDuplicates && rng.chance(0.05))
    return {
      moves: ['duplicateEach'],
      interleaved: rng.chance(0.5) ? [] : (['elect', 'restart'] as const).filter((move) => weights[move] > 0),
      length: 1,
      keys: GRADING_WORKLOAD_KEYS.slice(0, 1),
      reads: 0.3,
      bursts: 0,
      burstSize: 2,
      earlyStopRate: 0,
      divergence: 0,
    }
  // Some runs are a series of leaders, each of which replicates writes to only some servers.
  if (model.hasElections && model.partitions && challenge.clients > 0 && rng.chance(0.55))
    return {
      moves: [
        ...Array.from({ length: 12 }, () => 'elect' as const),
        'heal',
        ...(weights.restart > 0 ? (['restart'] as const) : []),
      ],
      length: rng.pick([3, 3, 4, 5]),
      keys: GRADING_WORKLOAD_KEYS.slice(0, 1),
      reads: rng.pick([0, 0, 0.3]),
      bursts: 0.2,
      burstSize: rng.pick([3, 4, 4, 4, 5, 9, 12]),
      earlyStopRate: rng.pick([0, 0, 0.3]),
      divergence: 1,
    }
  return {
    length: rng.pick([6, 10, 16, 24]),
    moves: Object.entries(weights).flatMap(([move, count]) =>
      Array.from({ length: count }, () => move as BugSearchMove),
    ),
    keys: GRADING_WORKLOAD_KEYS.slice(0, rng.pick([1, 1, 2])),
    reads: rng.pick(model.hasElections ? [0, 0.2, 0.5] : [0.2, 0.5, 0.7]),
    bursts: rng.pick([0, 0.2, 0.5]),
    earlyStopRate: rng.pick([0.1, 0.4, 0.8]),
    burstSize: rng.pick(model.hasElections ? [2, 3, 4, 4, 4, 5, 9, 12] : [2, 2, 3]),
    divergence: rng.pick([0, 0.6, 0.6]),
  }
}
