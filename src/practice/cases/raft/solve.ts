import { groupBy } from '../../../lib/lists.ts'
import type { WorksheetSolution } from '../case-kind.ts'
import { getMajoritySize } from '../quorums.ts'
import { findExecution, type ExecutionSearchResult } from './execution-search.ts'
import { findOverwritingElections, findSafePrefix } from './safe-prefix.ts'
import { compareLogRecency, findRaftLogDefect, findSharedLogPrefix, hasLogPrefix, isValidRaftLog } from './logs.ts'
import type { RaftLogDefect, RaftLogTerms } from './logs.ts'
import { getRaftTermLimit, type RaftCase, type RaftCaseServer } from './notation.ts'
import type { RaftExecutionTerm } from './state-space.ts'

interface RaftFields {
  readonly majority: number
  readonly validLog: Readonly<Record<string, boolean>>
  readonly possible: boolean | null
  readonly violation: 'hole' | 'decreasing-terms' | 'log-matching' | 'no-history' | null
  readonly voters: Readonly<Record<string, readonly string[]>> | null
  readonly electable: readonly string[] | null
  readonly onMajority: RaftLogTerms | null
  readonly safe: RaftLogTerms | null
}

/** The last entry of `prefix` is lost after the `elections`. */
export interface RaftEntryOverwrite {
  readonly prefix: RaftLogTerms
  readonly elections: readonly RaftExecutionTerm[]
}

interface RaftEvidence {
  readonly defect?: RaftLogDefect | undefined
  readonly history?: ExecutionSearchResult | undefined
  readonly overwrite?: RaftEntryOverwrite | undefined
}

export type RaftSolution = WorksheetSolution<RaftFields, RaftEvidence>

/** Returns the servers that would vote for a candidate in a new term, including the candidate. */
export const getVoters = ({ servers }: RaftCase, candidate: RaftCaseServer): readonly RaftCaseServer[] =>
  servers.filter(({ log, isDown }) => !isDown && compareLogRecency(candidate.log, log) >= 0)

export const getElectableServers = (parsed: RaftCase): readonly RaftCaseServer[] =>
  parsed.servers.filter(
    (server) => !server.isDown && getVoters(parsed, server).length >= getMajoritySize(parsed.servers.length),
  )

/** Finds how the first entry after the safe prefix can be lost. Of several such entries, uses the most common. */
export function findFirstOverwrite(logs: readonly RaftLogTerms[], safe: RaftLogTerms): RaftEntryOverwrite | undefined {
  const longer = logs.filter((log) => log.length > safe.length && hasLogPrefix(log, safe))
  const [holders] = [...groupBy(longer, (log) => log[safe.length]).values()].toSorted((a, b) => b.length - a.length)
  const prefix = holders?.[0]?.slice(0, safe.length + 1)
  const elections = prefix && findOverwritingElections(logs, prefix)
  return elections ? { prefix, elections } : undefined
}

export function solveRaftCase(parsed: RaftCase): RaftSolution {
  const { servers } = parsed
  const logs = servers.map(({ log }) => log)
  const majority = getMajoritySize(servers.length)
  const validLog = Object.fromEntries(servers.map(({ name, log }) => [name, isValidRaftLog(log)]))
  const defect = findRaftLogDefect(logs)
  if (defect && defect.rule !== 'two-starts') {
    const absent = { voters: null, electable: null, onMajority: null, safe: null }
    const fields = { majority, validLog, possible: false, violation: defect.rule, ...absent }
    return { fields, evidence: { defect }, hasGivenUp: false }
  }
  const history = defect ? undefined : findExecution(logs, getRaftTermLimit(parsed))
  const possible = defect ? false : (history?.isPossible ?? null)
  const safe = findSafePrefix(logs) ?? null
  const toNames = (list: readonly RaftCaseServer[]) => list.map(({ name }) => name)
  const running = servers.filter(({ isDown }) => !isDown)
  return {
    fields: {
      majority,
      validLog,
      possible,
      violation: possible === false ? 'no-history' : null,
      voters: Object.fromEntries(running.map((server) => [server.name, toNames(getVoters(parsed, server))])),
      electable: toNames(getElectableServers(parsed)),
      onMajority: findSharedLogPrefix(logs, majority),
      safe,
    },
    evidence: { defect, history, overwrite: safe ? findFirstOverwrite(logs, safe) : undefined },
    hasGivenUp: possible === null || safe === null,
  }
}
