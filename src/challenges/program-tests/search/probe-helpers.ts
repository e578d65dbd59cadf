import type { NodeId } from '#engine/simulator/protocol.ts'
import { checkGuaranteesSoFar } from '../grade.ts'
import type { ElectionMethod } from './forced-election.ts'
import type { BugSearchRun } from './search-run.ts'

/**
 * A probe tries to turn the current state into a violation, and is undone if it fails. Random faults rarely take the
 * last steps to a violation before the servers have repaired the damage. Probes read only what the checkers read: roles,
 * terms and stored writes.
 */

export interface ProbeContext {
  readonly run: BugSearchRun
  readonly method: ElectionMethod
  /** How often the search has met each kind of situation. Rare situations are probed most. */
  readonly situations: Record<string, number>
  /** The situations that this run has already counted. */
  readonly considered: Set<string>
}

/** Ends a run as soon as it violates a guarantee, so that the violation is not undone. */
export class ViolationFoundError extends Error {}

export function throwIfViolated(run: BugSearchRun): void {
  if (checkGuaranteesSoFar(run).some(({ holds }) => holds === false)) throw new ViolationFoundError()
}

/**
 * Runs `probe` with a probability that falls with the square root of the situation's count. It counts once for each
 * leader and `subject`, which is a server or a write.
 */
export function maybeRunProbe(
  context: ProbeContext,
  subject: string,
  features: readonly unknown[],
  probe: () => void,
): void {
  const { run, situations, considered } = context
  const situation = features.join()
  const instance = `${run.seen.elected.length} ${run.seen.removals} ${subject} ${situation}`
  if (considered.has(instance)) return
  considered.add(instance)
  const count = (situations[situation] ?? 0) + 1
  situations[situation] = count
  // Probes make random choices, so the rarest situations get two tries.
  for (let tries = 0; tries < 2; tries++)
    if (run.rng.chance(1.3 / Math.sqrt(count) - tries / 2)) run.withRollback(probe)
}

export const hasWriteInLog = (run: BugSearchRun, server: NodeId, write: string): boolean =>
  run.logOf(server).some(({ op }) => op === write)

export const getKeyOfWrite = (run: BugSearchRun, id: string | undefined): string =>
  run.nemesis.operations.find(({ op }) => op.id === id)?.op.key ?? ''

/** Sends a request and waits for its response. Returns whether it succeeded. */
export function sendRequestAndAwait(
  run: BugSearchRun,
  to: NodeId,
  key: string,
  isRead: boolean,
  whileWaiting?: () => void,
): boolean {
  const { sends } = run.seen
  const [index = -1] = run.send([{ to, ...(isRead ? run.clients.makeRead(key) : run.clients.makeWrite(key)) }])
  const outcome = () => run.nemesis.operations[index]?.outcome
  // Some programs pass a request on only when a timer expires.
  run.nemesis.waitUntil(() => outcome() !== 'open' || run.seen.sends[to] !== sends[to], 150, 1)
  whileWaiting?.()
  run.settle(() => outcome() !== 'open')
  return outcome() === 'ok'
}
