/** The term of each entry, from index 1. */
export type RaftLogTerms = readonly number[]

/** Stands for a missing entry in a `RaftLogTerms`. */
export const MISSING_RAFT_ENTRY = 0

export const getLastLogTerm = (log: RaftLogTerms): number => log.at(-1) ?? 0

/** Positive if `a` is more up to date than `b`: it has the higher last term, or the same last term and more entries. */
export const compareLogRecency = (a: RaftLogTerms, b: RaftLogTerms): number =>
  getLastLogTerm(a) - getLastLogTerm(b) || a.length - b.length

export const findMostUpToDateLog = (logs: readonly RaftLogTerms[]): RaftLogTerms =>
  logs.reduce((best, log) => (compareLogRecency(log, best) > 0 ? log : best), [])

export function getCommonPrefixLength(a: RaftLogTerms, b: RaftLogTerms): number {
  const index = a.findIndex((term, at) => term !== b[at])
  return index < 0 ? a.length : index
}

export const hasLogPrefix = (log: RaftLogTerms, prefix: RaftLogTerms): boolean =>
  getCommonPrefixLength(prefix, log) === prefix.length

/** Returns the longest prefix that at least `count` of the logs have. */
export function findSharedLogPrefix(logs: readonly RaftLogTerms[], count: number): RaftLogTerms {
  // Logs with a common prefix are neighbours in lexicographic order.
  const sorted = logs.toSorted((a, b) => {
    const index = getCommonPrefixLength(a, b)
    return (a[index] ?? 0) - (b[index] ?? 0)
  })
  return sorted
    .map((log, first) => log.slice(0, getCommonPrefixLength(log, sorted[first + count - 1] ?? [])))
    .reduce((longest, prefix) => (prefix.length > longest.length ? prefix : longest), [])
}

export const formatRaftLogTerms = (log: RaftLogTerms): string =>
  log.map((term) => (term === MISSING_RAFT_ENTRY ? '_' : term)).join(' ')

/** An entry, by the positions of its server and of itself. Both count from 0. */
type LogEntryPosition = readonly [server: number, position: number]

/** A reason why logs are impossible that needs no search. `two-starts`: a term starts at two different indexes. */
export interface RaftLogDefect {
  readonly rule: 'hole' | 'decreasing-terms' | 'log-matching' | 'two-starts'
  readonly entries: readonly LogEntryPosition[]
}

const findDecrease = (log: RaftLogTerms): number => log.findIndex((term, at) => term < (log[at - 1] ?? 0))

export const isValidRaftLog = (log: RaftLogTerms): boolean => !log.includes(MISSING_RAFT_ENTRY) && findDecrease(log) < 0

export function findRaftLogDefect(logs: readonly RaftLogTerms[]): RaftLogDefect | undefined {
  for (const [server, log] of logs.entries()) {
    if (log.includes(MISSING_RAFT_ENTRY)) return { rule: 'hole', entries: [[server, log.indexOf(MISSING_RAFT_ENTRY)]] }
  }
  for (const [server, log] of logs.entries()) {
    const at = findDecrease(log)
    if (at >= 0)
      return {
        rule: 'decreasing-terms',
        entries: [
          [server, at - 1],
          [server, at],
        ],
      }
  }
  const holders = new Map<string, number>()
  const starts = new Map<number, LogEntryPosition>()
  let twoStarts: RaftLogDefect | undefined
  for (const [server, log] of logs.entries()) {
    for (const [at, term] of log.entries()) {
      const holder = holders.get(`${at} ${term}`) ?? server
      holders.set(`${at} ${term}`, holder)
      const common = getCommonPrefixLength(log, logs[holder] ?? [])
      if (common < at)
        return {
          rule: 'log-matching',
          entries: [
            [holder, at],
            [server, at],
            [holder, common],
            [server, common],
          ],
        }
      if (term === log[at - 1]) continue
      const start = starts.get(term) ?? [server, at]
      starts.set(term, start)
      if (start[1] !== at) twoStarts ??= { rule: 'two-starts', entries: [start, [server, at]] }
    }
  }
  return twoStarts
}
