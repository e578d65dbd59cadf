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
