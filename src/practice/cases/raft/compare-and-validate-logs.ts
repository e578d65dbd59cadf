/** The term of each entry, from index 1. */
export type TermLog = readonly number[]

/** Stands for a missing entry in a `TermLog`. */
export const LOG_HOLE = 0

export const getLastLogTerm = (log: TermLog): number => log.at(-1) ?? 0

/** Positive if `a` is more up to date than `b`: it has the higher last term, or the same last term and more entries. */
export const compareLogRecency = (a: TermLog, b: TermLog): number =>
  getLastLogTerm(a) - getLastLogTerm(b) || a.length - b.length

export const findMostUpToDateLog = (logs: readonly TermLog[]): TermLog =>
  logs.reduce((best, log) => (compareLogRecency(log, best) > 0 ? log : best), [])

export function getCommonPrefixLength(a: TermLog, b: TermLog): number {
  const index = a.findIndex((term, at) => term !== b[at])
  return index < 0 ? a.length : index
}

export const hasLogPrefix = (log: TermLog, prefix: TermLog): boolean =>
  getCommonPrefixLength(prefix, log) === prefix.length

/** Returns the longest prefix that at least `count` of the logs have. */
export function findSharedLogPrefix(logs: readonly TermLog[], count: number): TermLog {
  // Logs with a common prefix are neighbours in lexicographic order.
  const sorted = logs.toSorted((a, b) => {
    const index = getCommonPrefixLength(a, b)
    return (a[index] ?? 0) - (b[index] ?? 0)
  })
  return sorted
    .map((log, first) => log.slice(0, getCommonPrefixLength(log, sorted[first + count - 1] ?? [])))
    .reduce((longest, prefix) => (prefix.length > longest.length ? prefix : longest), [])
}

export const formatTermLog = (log: TermLog): string => log.map((term) => (term === LOG_HOLE ? '_' : term)).join(' ')

/** An entry, by the positions of its server and of itself. Both count from 0. */
type LogEntryPosition = readonly [server: number, position: number]

/** A reason why logs are impossible that needs no search. `two-starts`: a term starts at two different indexes. */
export interface RaftLogDefect {
  readonly rule: 'hole' | 'decreasing-terms' | 'log-matching' | 'two-starts'
  readonly entries: readonly LogEntryPosition[]
}

const findDecrease = (log: TermLog): number => log.findIndex((term, at) => term < (log[at - 1] ?? 0))

export const isValidTermLog = (log: TermLog): boolean => !log.includes(LOG_HOLE) && findDecrease(log) < 0

export function findRaftLogDefect(logs: readonly TermLog[]): RaftLogDefect | undefined {
  for (const [server, log] of logs.entries()) {
    if (log.includes(LOG_HOLE)) return { rule: 'hole', entries: [[server, log.indexOf(LOG_HOLE)]] }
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
