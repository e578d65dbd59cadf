import { compareLogRecency, hasLogPrefix, type RaftLogTerms } from '../../cases/raft/logs.ts'
import type { RaftCase } from '../../cases/raft/notation.ts'
import type { SequentialRng } from '../../../core/engine/primitives/keyed-rng.ts'

const SERVERS = [0, 1, 2, 3, 4]
const MAX_LOG_LENGTH = 7

export const RAFT_QUESTION_INTRO =
  'A Raft cluster has five servers, which have just restarted with these logs. Each box is an entry and shows its term.'

export const logsToRaftCase = (logs: readonly RaftLogTerms[]): RaftCase | undefined =>
  logs.every(({ length }) => length <= MAX_LOG_LENGTH)
    ? { servers: logs.map((log, at) => ({ name: `S${at + 1}`, log })) }
    : undefined

export const createSingleTermLog = (term: number, count: number): RaftLogTerms =>
  Array.from({ length: count }, () => term)

/** Simulates terms in which each leader reaches only some followers. Links depend on the order of the RNG calls. */
export function generateReachableLogs(random: SequentialRng): RaftLogTerms[] {
  const start = createSingleTermLog(1, random.integer(1, 3))
  const logs = SERVERS.map(() => start)
  const lastTerm = random.integer(3, 5)
  for (let term = random.integer(1, 2); term <= lastTerm; term++) {
    const winners = logs.filter((log) => logs.filter((other) => compareLogRecency(log, other) >= 0).length >= 3)
    const leader = random.pick(SERVERS.filter((server) => winners.includes(logs[server] ?? [])))
    const log = [...(logs[leader] ?? []), ...createSingleTermLog(term, random.pick([1, 1, 2, 2, 3]))]
    logs[leader] = log
    for (const follower of SERVERS) {
      if (!random.chance(0.35)) continue
      const prefix = log.slice(0, log.length - random.pick([0, 0, 1, 2]))
      if (!hasLogPrefix(logs[follower] ?? [], prefix)) logs[follower] = prefix
    }
  }
  return logs
}
