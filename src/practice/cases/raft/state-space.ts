/**
 * The state space of Raft, term by term. Any execution can be reordered so that its terms follow each other. In one
 * term, a leader is elected, appends entries, and sends each follower a prefix of its log. Given the leaders and their
 * voters, the followers are independent. So a state holds, for each server, the set of logs that it may have.
 */
import { getMajoritySize, iterateSubsets } from '../quorums.ts'
import type { RaftLogTerms } from './logs.ts'

/** A log with one character per entry. */
export type RaftLogAsString = string

export interface PossibleRaftLogs {
  readonly id: number
  readonly logs: readonly RaftLogAsString[]
  readonly votersFor: Map<RaftLogAsString, PossibleRaftLogs>
  readonly afterCopying: Map<RaftLogAsString, PossibleRaftLogs>
}

export type PossibleLogsByServer = readonly PossibleRaftLogs[]

export interface SearchedRaftElection {
  readonly leader: number
  readonly log: RaftLogAsString
  readonly voters: readonly number[]
  /** The state in which the leader has `log` and the voters have logs that allow their votes. */
  readonly state: PossibleLogsByServer
}

/** One term of an execution. Servers are given by their positions. */
export interface RaftExecutionTerm {
  readonly term: number
  readonly leader: number
  /** Enough other servers for a majority. */
  readonly voters: readonly number[]
  /** The leader's log at the end of the term. It appended the last `added` entries. */
  readonly log: RaftLogTerms
  readonly added: number
  /** The followers whose logs change. Each had the log `before`, and ends with the leader's first `length` entries. */
  readonly copies: readonly { readonly server: number; readonly before: RaftLogTerms; readonly length: number }[]
}

/** Each term in the logs has this many character codes: its own, and those of the following terms. */
const CODES_PER_TERM = 32
const MAX_TERMS = 400
/** The limit on elections in one search. In a large cluster an election takes longer, and counts for more. */
const MAX_ELECTIONS = 400_000
const LARGE_CLUSTER = 12

export class RaftSearchLimitError extends Error {}

const getRank = (log: RaftLogAsString): number => (log.charCodeAt(log.length - 1) || 0) * 0x10000 + log.length

/** The servers after `logs`, up to `size`, have unknown logs. This and the returned functions throw `RaftSearchLimitError`. */
export function createRaftStateSpace(logs: readonly RaftLogTerms[], size = logs.length, isUnlimited = false) {
  const terms = [...new Set([0, ...logs.flat()])].toSorted((a, b) => a - b)
  if (terms.length > MAX_TERMS) throw new RaftSearchLimitError()
  const votesNeeded = getMajoritySize(size) - 1
  const sets = new Map<string, PossibleRaftLogs>()
  let budget = isUnlimited ? Infinity : MAX_ELECTIONS

  /** Packs an entry whose term is `offset` above the term `terms[position]`. */
  const packEntry = (position: number, offset = 0): RaftLogAsString =>
    String.fromCharCode(position * CODES_PER_TERM + offset)
  const pack = (log: RaftLogTerms): RaftLogAsString => log.map((term) => packEntry(terms.indexOf(term))).join('')
  const unpack = (log: RaftLogAsString): RaftLogTerms =>
    Array.from(log, (char) => char.charCodeAt(0)).map(
      (code) => (terms[Math.floor(code / CODES_PER_TERM)] ?? 0) + (code % CODES_PER_TERM),
    )

  function toSet(members: readonly RaftLogAsString[]): PossibleRaftLogs {
    const sorted = [...new Set(members)].toSorted()
    const key = sorted.map((log) => `${log}\0`).join('')
    const set = sets.get(key) ?? { id: sets.size, logs: sorted, votersFor: new Map(), afterCopying: new Map() }
    sets.set(key, set)
    return set
  }

  function derive(
    cache: Map<RaftLogAsString, PossibleRaftLogs>,
    log: RaftLogAsString,
    getMembers: () => readonly RaftLogAsString[],
  ): PossibleRaftLogs {
    let set = cache.get(log)
    if (!set) cache.set(log, (set = toSet(getMembers())))
    return set
  }

  /** Yields the ways in which a server can win with a log. A server that votes with any of its logs always votes. */
  function* iterateElections(
    state: PossibleLogsByServer,
    leader: number,
    log: RaftLogAsString,
  ): Generator<SearchedRaftElection> {
    const rank = getRank(log)
    const willing = state.map((set) => derive(set.votersFor, log, () => set.logs.filter((own) => getRank(own) <= rank)))
    const always: number[] = []
    const sometimes: number[] = []
    willing.forEach((set, server) => {
      if (server !== leader && set.logs.length > 0) (set === state[server] ? always : sometimes).push(server)
    })
    // Servers with unknown logs are asked first, because their votes cannot keep a server from reaching its log.
    if (size > logs.length) sometimes.sort((a, b) => Number(a < logs.length) - Number(b < logs.length))
    const cost = Math.max(1, state.length / LARGE_CLUSTER)
    for (const more of iterateSubsets(sometimes, votesNeeded - always.length)) {
      if ((budget -= cost) < 0) throw new RaftSearchLimitError()
      const narrowed = state.slice()
      for (const server of more) narrowed[server] = willing[server] as PossibleRaftLogs
      yield { leader, log, voters: [...more, ...always].slice(0, votesNeeded), state: narrowed }
    }
  }

  /** Returns the state after a term whose leader ends with the log `end`. A follower keeps a log that has the prefix. */
  const replicate = ({ state, leader }: SearchedRaftElection, end: RaftLogAsString): PossibleLogsByServer =>
    state.map((set, server) =>
      server === leader
        ? toSet([end])
        : derive(set.afterCopying, end, () => [
            ...set.logs,
            ...Array.from(end, (_, at) => end.slice(0, at + 1)).filter((prefix) =>
              set.logs.some((own) => !own.startsWith(prefix)),
            ),
          ]),
    )

  /** Picks one log from each set, backwards from the `final` logs. A server keeps its `initial` log where it can. */
  function toExecution(
    path: readonly { readonly term: number; readonly election: SearchedRaftElection; readonly end: RaftLogAsString }[],
    initial: readonly RaftLogAsString[],
    final: readonly RaftLogAsString[],
  ): RaftExecutionTerm[] {
    const current = [...final]
    return path
      .toReversed()
      .map(({ term, election: { leader, log, voters, state }, end }) => {
        current[leader] = log
        const copies = state.flatMap(({ logs: options }, server) => {
          const after = (current[server] ??= options[0] ?? '')
          if (options.includes(after)) return []
          const sources = options.filter((own) => !own.startsWith(after))
          const before = sources.find((own) => own === initial[server]) ?? sources[0] ?? ''
          current[server] = before
          return { server, before: unpack(before), length: after.length }
        })
        const sorted = voters.toSorted((a, b) => a - b)
        return { term, leader, voters: sorted, log: unpack(end), added: end.length - log.length, copies }
      })
      .toReversed()
  }

  return { terms, packEntry, pack, toSet, iterateElections, replicate, toExecution }
}

/** Returns the result of a search, or `undefined` if the search reaches its limit. */
export function runBoundedRaftSearch<T>(search: () => T): T | undefined {
  try {
    return search()
  } catch (error) {
    if (error instanceof RaftSearchLimitError) return undefined
    throw error
  }
}
