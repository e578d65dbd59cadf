/** Raft on concrete logs, one action at a time. It shares no code with the solver. */

type Log = readonly number[]
export type RaftLogsByServer = readonly Log[]

const lastTerm = (log: Log) => log.at(-1) ?? 0

export const grantsRaftVote = (candidate: Log, voter: Log): boolean =>
  lastTerm(candidate) > lastTerm(voter) || (lastTerm(candidate) === lastTerm(voter) && candidate.length >= voter.length)

export const canWinRaftElection = (logs: RaftLogsByServer, log: Log): boolean =>
  2 * logs.filter((voter) => grantsRaftVote(log, voter)).length > logs.length

/** A follower receives the leader's first `count` entries. It deletes entries only from a conflict on. */
export function receiveLeaderEntries(follower: Log, leader: Log, count: number): Log {
  let log = follower
  leader.slice(0, count).forEach((term, at) => {
    if (log[at] !== term) log = [...log.slice(0, at), term]
  })
  return log
}

interface Cluster {
  readonly logs: RaftLogsByServer
  /** The leader is the first server, if there is one. */
  readonly hasLeader: boolean
  readonly term: number
}

/** Returns a key for a cluster's logs that ignores the order of the servers. */
export const toSortedLogsKey = (logs: RaftLogsByServer): string => logs.map(String).toSorted().join('|')

/** Visits every reachable state. After `lastTerm`, elections go on only if `isEndless`, and leaders append nothing. */
function explore(start: Cluster, lastAppendTerm: number, maxLength: number, isEndless: boolean): Cluster[] {
  const seen = new Map([['', start]])
  const add = (next: Cluster) => {
    const key = `${next.term} ${String(next.logs[0])}/${toSortedLogsKey(next.logs)}`
    if (!seen.has(key)) seen.set(key, next)
  }
  for (const { logs, hasLeader, term } of seen.values()) {
    logs.forEach((log, server) => {
      if ((isEndless || term < lastAppendTerm) && canWinRaftElection(logs, log))
        add({
          logs: [log, ...logs.toSpliced(server, 1)],
          hasLeader: true,
          term: Math.min(term + 1, lastAppendTerm + 1),
        })
    })
    // An election can also fail, which uses up a term.
    if (!isEndless && term < lastAppendTerm)
      seen.set(`${term} failed ${toSortedLogsKey(logs)}`, { logs, hasLeader: false, term: term + 1 })
    const [leader = []] = logs
    if (!hasLeader) continue
    if (term <= lastAppendTerm && leader.length < maxLength)
      add({ logs: logs.with(0, [...leader, term]), hasLeader, term })
    for (let server = 1; server < logs.length; server++) {
      for (let count = 1; count <= leader.length; count++) {
        const log = receiveLeaderEntries(logs[server] ?? [], leader, count)
        if (log !== logs[server]) add({ logs: logs.with(server, log), hasLeader, term })
      }
    }
  }
  return [...seen.values()]
}

/** Returns the keys of the logs that executions within these limits reach. */
export const listReachableLogStates = (servers: number, termLimit: number, maxLength: number): Set<string> =>
  new Set(
    explore(
      { logs: Array.from({ length: servers }, () => []), hasLeader: false, term: 0 },
      termLimit,
      maxLength,
      false,
    ).map(({ logs }) => toSortedLogsKey(logs)),
  )

/** Returns the prefix that all future leaders share. The first `appendingLeaders` of them may add entries. */
export function bruteForceSafePrefix(logs: RaftLogsByServer, appendingLeaders: number): Log {
  const term = Math.max(0, ...logs.flat())
  const maxLength = Math.max(...logs.map(({ length }) => length))
  const leaders = explore({ logs, hasLeader: false, term }, term + appendingLeaders, maxLength, true).flatMap((state) =>
    state.hasLeader ? [state.logs[0] ?? []] : [],
  )
  const [first = []] = leaders
  const end = first.findIndex((entry, at) => leaders.some((log) => log[at] !== entry))
  return end < 0 ? first : first.slice(0, end)
}
