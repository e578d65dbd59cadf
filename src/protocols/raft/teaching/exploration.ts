import type { ClientRequestMessage, ExplorationSpec, NodeId, NodeState } from '#kit'
import type { State } from '../server.ts'

/** Returns true if a candidate has a rival, or follows an earlier election. */
function hasSecondCandidate(servers: readonly NodeState<State>[]): boolean {
  const candidates = servers.filter(({ leaf }) => leaf.path === 'candidate')
  return candidates.length > 1 || candidates.some(({ context }) => context.currentTerm > 1)
}

/** The outcome is the next server that wins an election. The history lists the winners. */
export const exploration: ExplorationSpec<State, readonly NodeId[]> = {
  whyUnsupported({ checkQuorum, preVote, readMode, compaction }) {
    const dependsOnTime = checkQuorum || preVote || readMode === 'lease'
    if (dependsOnTime) return 'CheckQuorum, PreVote and leases depend on time'
    return compaction !== 'none' && 'the search does not model snapshots'
  },
  timers: ['election'],
  bounds: { timeouts: 2 },
  risk: {
    checks: ['one-leader-per-term', 'log-matching', 'leader-completeness', 'state-machine-safety'],
    needsMajority: true,
    isPresent: hasSecondCandidate,
  },
  // ReadIndex compares times to tell whether an AppendEntries was sent after a read arrived.
  advancesClock: (message, { readMode }) =>
    readMode === 'readIndex' && message.type === 'request' && (message as ClientRequestMessage).op === 'read',
  history: {
    id: 'winners',
    start: () => [],
    step(winners, _event, before, { id, leaf }) {
      const becameLeader = leaf.path === 'leader' && before.leaf.path !== 'leader'
      return becameLeader ? [...winners, id] : winners
    },
  },
  findDecision({ history, initialHistory: { length } }) {
    const winner = history[length]
    return winner && `${winner} is elected ${length === 0 ? 'first' : 'next'}`
  },
  describeEnd: ({ initialHistory }) => `No ${initialHistory.length === 0 ? '' : 'new '}leader is elected`,
}
