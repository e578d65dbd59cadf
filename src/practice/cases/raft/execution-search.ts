import { getMajoritySize } from '../quorums.ts'
import { compareLogRecency, type RaftLogTerms } from './logs.ts'
import { createRaftStateSpace, runBoundedRaftSearch, RaftSearchLimitError } from './state-space.ts'
import type { PossibleLogsByServer, RaftExecutionTerm, SearchedRaftElection, RaftLogAsString } from './state-space.ts'

/**
 * `blockedTerm` is a term whose leader cannot be elected. It is absent if all terms can have their leaders. `refusers`
 * are servers that cannot have voted in that term, if their final logs show it.
 */
export type ExecutionSearchResult =
  | { readonly isPossible: true; readonly execution: readonly RaftExecutionTerm[] }
  | { readonly isPossible: false; readonly blockedTerm: number | undefined; readonly refusers?: readonly number[] }

type Path = readonly { term: number; election: SearchedRaftElection; end: RaftLogAsString }[]

/** The search tries at most this many leaders between two terms that left entries. */
const MAX_SPARE_LEADERS = 16
const MAX_SEARCHED_CLUSTER = 9

/**
 * Searches for an execution from empty logs to `logs`, with no term above `termLimit`. The logs must have no defect.
 * The cluster has `size` servers, and those after `logs` may end with any log. Returns `undefined` if the search gives up.
 */
export function findExecution(
  logs: readonly RaftLogTerms[],
  termLimit: number,
  size = logs.length,
): ExecutionSearchResult | undefined {
  // A log that the last possible leader did not write was already there at its election. The search finds that slowly.
  const base = logs.find((log) => log.includes(termLimit))?.filter((term) => term < termLimit)
  const refusers = logs.flatMap((log, server) =>
    base && !log.includes(termLimit) && compareLogRecency(log, base) > 0 ? server : [],
  )
  if (size - refusers.length < getMajoritySize(size)) return { isPossible: false, blockedTerm: termLimit, refusers }
  return runBoundedRaftSearch(() => searchHistory(logs, termLimit, size))
}

/**
 * Finds a cluster of more than `tooSmall` servers in which logs without a defect can occur. They can then occur in every
 * larger cluster too, because a server with an empty log votes for every candidate. For k logs, 2k − 1 servers are always
 * enough: the server with the most entries of a term wins that term with the votes of k − 1 empty logs.
 */
export function findLargerCluster(logs: readonly RaftLogTerms[], termLimit: number, tooSmall: number) {
  const enough = 2 * logs.length - 1
  for (let size = tooSmall + 1; size < enough && size <= MAX_SEARCHED_CLUSTER; size++) {
    const result = findExecution(logs, termLimit, size)
    if (!result) break
    if (result.isPossible) return { size, isSmallest: true, execution: result.execution }
    tooSmall = size
  }
  const result = findExecution(logs, termLimit, enough)
  return result?.isPossible
    ? { size: enough, isSmallest: enough === tooSmall + 1, execution: result.execution }
    : undefined
}

function searchHistory(logs: readonly RaftLogTerms[], termLimit: number, size: number): ExecutionSearchResult {
  // The worksheet guarantees an answer for these sizes.
  const isSmall = size <= 3 && termLimit <= 7 && logs.every(({ length }) => length <= 8)
  const { terms, packEntry, pack, toSet, iterateElections, replicate, toExecution } = createRaftStateSpace(
    logs,
    size,
    isSmall,
  )
  const goals = logs.map(pack)
  const distinctGoals = [...new Set(goals)]
  const goalIds = goals.map((goal) => distinctGoals.indexOf(goal))
  const servers = Array.from({ length: size }, (_, server) => server)
  // A stage starts after a term that left entries, or after term 0. It includes the spare terms up to the next such term.
  const stages = terms.map((term, position) => {
    const entry = packEntry(position)
    const prefixes = goals.map((goal) =>
      Array.from(goal)
        .filter((char) => char <= entry)
        .join(''),
    )
    const counts = prefixes.map((prefix) => prefix.split(entry).length)
    // The server that has the most entries of a term is its likeliest leader.
    const leaders = servers.toSorted((a, b) => (counts[b] ?? 0) - (counts[a] ?? 0))
    const end = prefixes[leaders[0] ?? 0] ?? ''
    const spareTerms = (terms[position + 1] ?? termLimit + 1) - term - 1
    return { term, leaders, base: end.slice(0, end.indexOf(entry)), end, spareTerms, needed: [...new Set(prefixes)] }
  })
  let furthestStage = 0
  let hasSkippedLeaders = false

  /** Returns a lower bound on the leaders that must still copy entries: one for each branch that a server lacks. */
  function countMissingBranches(state: PossibleLogsByServer): number {
    const missing = [...new Set(goals.filter((goal, server) => !state[server]?.logs.includes(goal)))]
    return missing.filter((goal) => !missing.some((other) => other !== goal && other.startsWith(goal))).length
  }

  /** One lost entry per term is enough: further ones change neither a vote nor the index of a conflict. */
  function search(maxSpareLeaders: number, canLoseEntries: boolean): Path | undefined {
    /** The most spare terms with which a state has been tried. */
    const tried = new Map<string, number>()

    function enterStage(position: number, state: PossibleLogsByServer): Path | undefined {
      const spareTerms = stages[position]?.spareTerms ?? 0
      for (let spare = 0; spare <= Math.min(spareTerms, maxSpareLeaders); spare++) {
        const path = visit(position, state, spare, 0)
        if (path) return path
      }
      if (canLoseEntries && spareTerms > maxSpareLeaders && hasNeededEntries(position, state)) hasSkippedLeaders = true
      return undefined
    }

    /** Entries of past terms can only be copied, so some server must still have each of them. */
    const hasNeededEntries = (position: number, state: PossibleLogsByServer): boolean =>
      (stages[position]?.needed ?? []).every((prefix) =>
        state.some((set) => set.logs.some((log) => log.startsWith(prefix))),
      )

    function lead(
      election: SearchedRaftElection,
      term: number,
      end: RaftLogAsString,
      visitNext: (state: PossibleLogsByServer) => Path | undefined,
    ) {
      const rest = visitNext(replicate(election, end))
      return rest && [{ term, election, end }, ...rest]
    }

    function electNextWriter(position: number, state: PossibleLogsByServer): Path | undefined {
      const { term, leaders, base, end } = stages[position] as (typeof stages)[number]
      for (const leader of leaders) {
        if (!state[leader]?.logs.includes(base)) continue
        for (const election of iterateElections(state, leader, base)) {
          furthestStage = Math.max(furthestStage, position)
          const path =
            lead(election, term, end, (next) => enterStage(position, next)) ??
            (canLoseEntries && term < termLimit
              ? lead(election, term, end + packEntry(position), (next) => enterStage(position, next))
              : undefined)
          if (path) return path
        }
      }
      return undefined
    }

    function visit(position: number, state: PossibleLogsByServer, spare: number, used: number): Path | undefined {
      const isLast = position === stages.length - 1
      const missing = isLast ? countMissingBranches(state) : 0
      if (missing > spare) return undefined
      if (isLast && missing === 0) return []
      // Servers with the same goal and the same set are interchangeable.
      const ids = state.map(({ id }, server) => id * size + (goalIds[server] ?? goals.length))
      const key = `${position} ${ids.sort((a, b) => a - b).join()}`
      const earlier = tried.get(key) ?? -1
      if (earlier >= spare) return undefined
      const isViable = earlier >= 0 || hasNeededEntries(position, state)
      tried.set(key, isViable ? spare : Infinity)
      if (!isViable) return undefined
      const direct = earlier < 0 && !isLast ? electNextWriter(position + 1, state) : undefined
      if (direct || spare === 0) return direct
      const term = (terms[position] ?? 0) + used + 1
      const isFinalTerm = isLast && spare === 1
      for (const leader of servers) {
        for (const log of state[leader]?.logs ?? []) {
          if (isFinalTerm && log !== (goals[leader] ?? log)) continue
          for (const election of iterateElections(state, leader, log)) {
            for (const end of canLoseEntries && !isFinalTerm ? [log, log + packEntry(position, used + 1)] : [log]) {
              const path = lead(election, term, end, (next) => visit(position, next, spare - 1, used + 1))
              if (path) return path
            }
          }
        }
      }
      return undefined
    }

    return enterStage(
      0,
      servers.map(() => toSet([''])),
    )
  }

  // The simplest executions come first: without other leaders, then with leaders that only copy, then with lost entries.
  const path = search(0, false) ?? search(MAX_SPARE_LEADERS, false) ?? search(MAX_SPARE_LEADERS, true)
  if (path)
    return {
      isPossible: true,
      execution: toExecution(
        path,
        servers.map(() => ''),
        goals,
      ),
    }
  if (hasSkippedLeaders) throw new RaftSearchLimitError()
  return { isPossible: false, blockedTerm: terms[furthestStage + 1] }
}
