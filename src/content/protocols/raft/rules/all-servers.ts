import { msToMicros, microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros, NodeId } from '../../../../core/engine/protocol.ts'
import { highestReachedByMajority } from '../../../../core/protocol-kit/quorum.ts'
import { getRaftEntry, wasEverClusterMember, findLatestClusterConfig, type RaftLog } from '../log.ts'
import { applyRaftCommand } from '../key-value-state-machine.ts'
import type { CachedSessionResponse, RaftKeyValueStore } from '../key-value-state-machine.ts'
import { getRaftStateAtSnapshot, raftSpec } from '../definitions.ts'
import type {
  RaftConfig,
  RaftHandlerResult,
  RaftInputEvent,
  RaftEventOf,
  RaftRpc,
  RaftServerState,
} from '../definitions.ts'

/** This file implements the "All Servers" rules in Figure 2 of the Raft paper. */

const { note, startTimer } = raftSpec

export const resetElectionTimer = ({ electionTimeoutMs: [min, max] }: RaftConfig): EngineEffect =>
  startTimer('election', min, max)

/**
 * Starts the election timer. A restarted server acts as if it had just heard from a leader: it may have acknowledged
 * one just before the crash, and must not cut that leader's lease short.
 */
export function startRaftServer(server: RaftServerState, { mono, config }: RaftEventOf<'start'>): RaftHandlerResult {
  const { currentTerm: term, log } = server
  const isNew = term === 0 && log.length === 0
  const joinNotes = isSelfOutsideClusterConfig(server) ? [note('waitsToJoin')] : []
  if (isNew) return { patch: { startedAt: mono }, effects: [resetElectionTimer(config), ...joinNotes] }
  const recoveryNote = log.snapshot
    ? note('snapshotRecovered', { term, index: log.snapshot.lastIncludedIndex, last: log.length })
    : note('recovered', { term, entries: log.length })
  return { patch: { lastHeardAt: mono, startedAt: mono }, effects: [resetElectionTimer(config), recoveryNote] }
}

// Terms

/**
 * "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower" (§5.1). Also
 * clears the vote and the known leader.
 */
export function adoptTerm(server: RaftServerState, event: RaftEventOf<RaftRpc['type']>): RaftHandlerResult {
  if (!hasHigherTerm(server, event)) return {}
  const { type, from, message } = event
  const { term } = message
  // For a request, the RPC handler emits the note.
  const isResponse = type === 'requestVoteReply' || type === 'appendEntriesReply'
  return {
    patch: { currentTerm: term, votedFor: null, leader: null, votes: [] },
    effects: isResponse ? [note('newerTermSeen', { from, term }, 'routine')] : [],
  }
}

/** Wraps an RPC handler so that the server first adopts the request's term if it is higher. */
export const withHigherTermAdoption =
  <E extends RaftEventOf<RaftRpc['type']>>(handler: (server: RaftServerState, event: E) => RaftHandlerResult) =>
  (server: RaftServerState, event: E): RaftHandlerResult => {
    if (!hasHigherTerm(server, event)) return handler(server, event)
    const { patch } = adoptTerm(server, event)
    const decision = handler({ ...server, ...patch }, event)
    return { ...decision, patch: { ...patch, ...decision.patch } }
  }

/** Returns true if a message has a higher term. Always false with `step-down-on-higher-term` off. */
export const mustStepDown = (server: RaftServerState, event: RaftEventOf<RaftRpc['type']>): boolean =>
  event.config.rules['step-down-on-higher-term'] && hasHigherTerm(server, event)

export function hasHigherTerm(server: RaftServerState, event: RaftEventOf<RaftRpc['type']>): boolean {
  if (event.message.term <= server.currentTerm) return false
  switch (event.type) {
    // A pre-vote request or grant carries a term that no server has started yet (thesis §9.6).
    case 'requestVote':
      return !event.message.preVote && !shouldIgnoreRequestVote(server, event)
    case 'requestVoteReply':
      return !(event.message.preVote && event.message.granted)
    default:
      return true
  }
}

// Leader contact

/**
 * Returns true if RequestVote must be ignored because a leader is active. This keeps a rejoining or removed server from
 * deposing the leader (§6, thesis §4.2.3). Leases also depend on it (thesis §6.4.1).
 */
export function shouldIgnoreRequestVote(server: RaftServerState, event: RaftInputEvent): boolean {
  const { checkQuorum, readMode } = event.config
  return (checkQuorum || readMode === 'lease') && hasRecentLeaderContact(server, event)
}

/** Returns true if the last leader contact was within the minimum election timeout (§6). */
export const hasRecentLeaderContact = (server: RaftServerState, event: RaftInputEvent): boolean =>
  timeSinceContact(server, event) < msToMicros(event.config.electionTimeoutMs[0])

/** CheckQuorum: returns true if no majority has responded within the maximum election timeout (thesis §6.2). */
export const hasLostQuorum = (server: RaftServerState, event: RaftInputEvent): boolean =>
  event.config.checkQuorum && timeSinceContact(server, event) > msToMicros(event.config.electionTimeoutMs[1])

/** Returns the time since the last leader contact, for display. Capped at the time since boot or stepping down. */
export function getMsSinceLeaderContact(server: RaftServerState, event: RaftInputEvent): number {
  const asFollower = event.mono - Math.max(server.startedAt, server.steppedDownAt)
  return Math.round(microsToMs(Math.min(timeSinceContact(server, event), asFollower)))
}

/** Returns the time since the last contact with a leader (for a leader, with a majority), or `Infinity`. */
function timeSinceContact(server: RaftServerState, { mono }: RaftInputEvent): Micros {
  const isLeader = server.ackedSendTimes.length > 0
  const at = isLeader ? getQuorumContactTime(server) : (server.lastHeardAt ?? -Infinity)
  return Math.max(0, mono - at)
}

/** Returns the latest local time at which a majority is known to have still followed this leader. */
export const getQuorumContactTime = ({ ackedSendTimes }: RaftServerState): Micros =>
  highestReachedByMajority(ackedSendTimes)

// Membership

/** Adopts the latest membership in `log`, committed or not (thesis §4.1). `from` is the first changed index. */
export function adoptLatestClusterConfig(
  { self, members, initialMembers }: RaftServerState,
  log: RaftLog,
  from: number,
): Partial<RaftServerState> {
  const latest = findLatestClusterConfig(log, from) ?? (from === 1 ? initialMembers : members)
  return latest === members ? {} : { members: latest, selfIndex: latest.indexOf(self) }
}

/**
 * Returns true if the server is not in its own configuration. Such a server never needs to start an election, because a
 * leader never removes itself (thesis §4.2.2).
 */
export const isSelfOutsideClusterConfig = ({ selfIndex }: RaftServerState): boolean => selfIndex < 0

export const wasRemovedFromCluster = ({ members, initialMembers, log }: RaftServerState, id: NodeId): boolean =>
  !members.includes(id) && (initialMembers.includes(id) || wasEverClusterMember(log, id))

export const waitToJoinCluster = (_server: RaftServerState, { config }: RaftInputEvent): RaftHandlerResult => ({
  effects: [resetElectionTimer(config)],
})

// Applying entries

export interface LogApplyResult {
  readonly commitIndex: number
  readonly stateMachine: RaftKeyValueStore
  readonly effects: readonly EngineEffect[]
  /** The responses that a leader sends to its clients, in log order. */
  readonly responses: readonly ClientResponse[]
}

interface ClientResponse {
  readonly client: NodeId
  readonly id: string
  readonly response: CachedSessionResponse
}

const NONE: readonly never[] = []

/** "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine" (§5.3). */
export function applyLogUpTo(
  server: RaftServerState,
  log: RaftLog,
  index: number,
  { rules }: RaftConfig,
): LogApplyResult {
  const { commitIndex } = server
  let { stateMachine } = server
  if (index <= commitIndex) return { commitIndex, stateMachine, effects: NONE, responses: NONE }
  const deduplicate = rules['apply-once']
  const responses: ClientResponse[] = []
  const effects: EngineEffect[] = []
  for (let next = commitIndex + 1; next <= index; next++) {
    const command = getRaftEntry(log, next)?.command
    if (!command) continue
    const { client, id } = command
    const { store: after, response, isDuplicate } = applyRaftCommand(stateMachine, next, command, deduplicate)
    stateMachine = after
    if (client === null) continue
    if (isDuplicate) effects.push(noteDuplicateCommand(server, client, next, deduplicate))
    if (response) responses.push({ client, id, response })
  }
  return { commitIndex: index, stateMachine, effects, responses }
}

/** Rebuilds the state machine if applied entries were truncated, which can happen only when safety is violated. */
export function rollBackStateMachine(server: RaftServerState, truncated: RaftLog, config: RaftConfig): RaftServerState {
  if (server.commitIndex <= truncated.length) return server
  const reset = { ...server, ...getRaftStateAtSnapshot(truncated) }
  const { commitIndex, stateMachine } = applyLogUpTo(reset, truncated, truncated.length, config)
  return { ...server, commitIndex, stateMachine }
}

/** Explains to the user that a log entry repeats an earlier command. Only the leader's note is prominent. */
function noteDuplicateCommand(server: RaftServerState, client: NodeId, index: number, deduplicate: boolean) {
  const tier = server.leader !== server.self ? 'routine' : deduplicate ? 'significant' : 'surprising'
  return note(deduplicate ? 'appliedOnce' : 'appliedAgain', { client, index }, tier)
}
