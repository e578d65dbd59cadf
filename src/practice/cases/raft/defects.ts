import { MAX_LISTED_SOLUTIONS } from '../case-kind.ts'
import { MISSING_RAFT_ENTRY, type RaftLogTerms } from './logs.ts'

/** An entry, by the positions of its server and of itself. Both count from 0. */
type LogEntryPosition = readonly [server: number, position: number]

/** A reason why logs are impossible in a cluster of any size. `two-starts`: a term starts at two different indexes. */
export interface RaftLogDefect {
  readonly rule: 'hole' | 'decreasing-terms' | 'log-matching' | 'two-starts'
  readonly entries: readonly LogEntryPosition[]
}

/** Returns the holes and the decreasing terms of one log. */
export const findOwnDefects = (log: RaftLogTerms, server = 0): RaftLogDefect[] =>
  log.flatMap((term, at): RaftLogDefect[] => {
    if (term === MISSING_RAFT_ENTRY) return [{ rule: 'hole', entries: [[server, at]] }]
    const previous = log.findLastIndex((other, before) => before < at && other !== MISSING_RAFT_ENTRY)
    if (term >= (log[previous] ?? 0)) return []
    return [{ rule: 'decreasing-terms', entries: [previous, at].map((position) => [server, position]) }]
  })

export const isValidRaftLog = (log: RaftLogTerms): boolean => findOwnDefects(log).length === 0

type PairCheck = (logs: readonly RaftLogTerms[], first: number, second: number) => RaftLogDefect[]

/** A missing entry neither matches nor differs. */
const findMismatch: PairCheck = (logs, first, second) => {
  const a = logs[first] ?? []
  const b = logs[second] ?? []
  const differing = a.findIndex((term, at) => term && b[at] && term !== b[at])
  const matching = a.findLastIndex((term, at) => term && term === b[at])
  if (differing < 0 || matching < differing) return []
  const entries = [matching, differing].flatMap((at) => [first, second].map((server) => [server, at] as const))
  return [{ rule: 'log-matching', entries }]
}

/** Leaves out a term whose entries overlap, because its different starts are a violation of Log Matching. */
const findTwoStarts: PairCheck = (logs, first, second) => {
  const a = logs[first] ?? []
  const b = logs[second] ?? []
  const defects = a.flatMap((term, at): RaftLogDefect[] =>
    term !== a[at - 1] && b.includes(term) && !a.some((other, index) => other === term && b[index] === term)
      ? [
          {
            rule: 'two-starts',
            entries: [
              [first, at],
              [second, b.indexOf(term)],
            ],
          },
        ]
      : [],
  )
  return defects.length > 0 && [a, b].every(isValidRaftLog) ? defects : []
}

/** Returns the contradictions between the logs of two servers. */
export const findPairDefects: PairCheck = (...pair) => [...findMismatch(...pair), ...findTwoStarts(...pair)]

/** Returns the first `MAX_LISTED_SOLUTIONS` defects, in the order of the rules. */
export function findRaftLogDefects(logs: readonly RaftLogTerms[]): RaftLogDefect[] {
  const defects = logs.flatMap(findOwnDefects).toSorted((a, b) => Number(b.rule === 'hole') - Number(a.rule === 'hole'))
  for (const check of [findMismatch, findTwoStarts])
    for (let second = 1; second < logs.length && defects.length < MAX_LISTED_SOLUTIONS; second++)
      for (let first = 0; first < second; first++) defects.push(...check(logs, first, second))
  return defects.slice(0, MAX_LISTED_SOLUTIONS)
}
