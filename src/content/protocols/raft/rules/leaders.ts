import type { EngineEffect, Micros } from '../../../../core/engine/protocol.ts'
import { countQuorumVotes, indexOfMember } from '../../../../core/protocol-kit/quorum.ts'
import { appendRaftEntry, formatRaftCommand, getLastIncludedIndex } from '../log.ts'
import type { RaftCommand } from '../key-value-state-machine.ts'
import { raftSpec } from '../definitions.ts'
import type { RaftConfig, RaftHandlerResult, RaftInputEvent, RaftEventOf, RaftServerState } from '../definitions.ts'
import { advanceCommitIndex, isSingleServerCluster, replicateLog, withOwnMatchIndex } from './commit-index.ts'
import { advanceMembershipChange } from './membership.ts'
import { respondToRaftClient, servePendingReads, handleLeaderRead } from './reads.ts'
import { broadcastAppendEntries, sendAppendEntries } from './replication.ts'
import { sendInstallSnapshot } from './snapshots.ts'
import { resetElectionTimer, getMsSinceLeaderContact, wasRemovedFromCluster } from './all-servers.ts'

/** This file implements the "Leaders" rules in Figure 2 of the Raft paper. */

const { note, send, startTimer, stopTimer } = raftSpec

// Becoming leader and stepping down

/** Stored as the time of the leader's last ack from itself. It is the maximum, so it always counts as recent. */
const ALWAYS_ACKED: Micros = Number.MAX_SAFE_INTEGER

/** "Upon election: send initial AppendEntries RPCs to each server" (§5.2). Initializes `nextIndex` as in §5.3. */
export function becomeLeader(server: RaftServerState, event: RaftInputEvent): RaftHandlerResult {
  const { mono, config } = event
  const { self, members, selfIndex, currentTerm: term, votes } = server
  const log = config.rules['noop-on-election'] ? appendRaftEntry(server.log, { term, command: null }) : server.log
  const zeros = members.map(() => 0)
  const matchIndex = withOwnMatchIndex(server, zeros, log.length)
  const { commitIndex, stateMachine, effects } = advanceCommitIndex(server, log, matchIndex, config)
  const patch = {
    log,
    leader: self,
    commitIndex,
    stateMachine,
    votes: [],
    nextIndex: members.map(() => server.log.length + 1),
    matchIndex,
    ackedSendTimes: members.map((_, member) => (member === selfIndex ? ALWAYS_ACKED : mono)),
  }
  return {
    patch,
    effects: [
      stopTimer('election'),
      resetHeartbeatTimer(config),
      note('becameLeader', { granted: countQuorumVotes(votes, true), size: members.length, term }),
      ...replicateLog({ ...server, ...patch }, event),
      ...effects,
    ],
  }
}

const resetHeartbeatTimer = ({ heartbeatMs }: RaftConfig): EngineEffect => startTimer('heartbeat', heartbeatMs)

/** Sends AppendEntries to all followers "during idle periods to prevent election timeouts" (§5.2). */
export function sendRaftHeartbeats(server: RaftServerState, event: RaftEventOf<'heartbeatTimeout'>): RaftHandlerResult {
  const effects = [resetHeartbeatTimer(event.config), ...broadcastAppendEntries(server, event)]
  if (!isSingleServerCluster(server)) return { effects }
  const decision = acknowledgeOwnLog(server, event)
  return { ...decision, effects: [...effects, ...(decision.effects ?? [])] }
}

/** Clears the leader state. Pending reads had no effect, so they are rejected and can be retried elsewhere. */
export const stepDownAsLeader = (server: RaftServerState, event: RaftInputEvent): RaftHandlerResult => ({
  patch: {
    steppedDownAt: event.mono,
    leader: null,
    nextIndex: [],
    matchIndex: [],
    ackedSendTimes: [],
    pendingReads: [],
    targetMembers: [],
  },
  effects: [
    stopTimer('heartbeat'),
    resetElectionTimer(event.config),
    ...noteStepDown(server, event),
    ...server.pendingReads.map(({ client, id }) => send(client, { type: 'redirect', id })),
  ],
})

function noteStepDown(server: RaftServerState, event: RaftInputEvent): readonly EngineEffect[] {
  const { currentTerm: term } = server
  switch (event.type) {
    case 'heartbeatTimeout':
      return [note('lostTouch', { silentMs: getMsSinceLeaderContact(server, event), term })]
    case 'requestVote':
    case 'requestVoteReply':
    case 'appendEntries':
    case 'installSnapshot':
    case 'appendEntriesReply': {
      // A removed server gets no heartbeats, so its elections can depose the leader (thesis §4.2.3).
      const { type, from, message, config } = event
      const isDisruptive = type === 'requestVote' && !config.preVote && wasRemovedFromCluster(server, from)
      return [note(isDisruptive ? 'unseatedFromOutside' : 'steppedDown', { from, old: term, term: message.term })]
    }
    default:
      return []
  }
}

// Client requests

/** Rejects a request on a non-leader and points the client to the leader, if known (§8). */
export function redirectToLeader(
  { leader }: RaftServerState,
  { from, message: { id } }: RaftEventOf<'request'>,
): RaftHandlerResult {
  if (leader === null) {
    return { effects: [send(from, { type: 'redirect', id }), note('leaderUnknown', { client: from })] }
  }
  const redirectNote = note('redirected', { client: from, leader }, 'routine')
  return { effects: [send(from, { type: 'redirect', id, leader }), redirectNote] }
}

export function handleRaftClientRequest(server: RaftServerState, event: RaftEventOf<'request'>): RaftHandlerResult {
  const { message, config } = event
  if (message.op === 'read' && config.readMode !== 'log') {
    const { reads: pendingReads, effects } = handleLeaderRead(server, event)
    const isQueued = pendingReads.length > server.pendingReads.length
    return {
      patch: { pendingReads },
      effects: isQueued ? [...effects, ...broadcastAppendEntries(server, event)] : effects,
    }
  }
  return handleDuplicateRequest(server, event) ?? appendCommand(server, event)
}

/** Handles a retry of an applied request by resending its response (thesis §6.3). Returns `null` if it is new. */
function handleDuplicateRequest(
  { stateMachine }: RaftServerState,
  { message, from, config }: RaftEventOf<'request'>,
): RaftHandlerResult | null {
  const lastResponse = stateMachine.sessions[message.session]
  if (!lastResponse || message.serial > lastResponse.serial || !config.rules['apply-once']) return null
  if (message.serial < lastResponse.serial) return {}
  return { effects: [respondToRaftClient(from, message.id, lastResponse), note('answeredAgain', { client: from })] }
}

/** "If command received from client: append entry to local log, respond after entry applied to state machine" (§5.3). */
function appendCommand(server: RaftServerState, event: RaftEventOf<'request'>): RaftHandlerResult {
  const { message, from, config } = event
  const { currentTerm: term } = server
  const { id, session, serial, op, key = '', value = null } = message
  const command: RaftCommand = { id, client: from, session, serial, op, key, value }
  const log = appendRaftEntry(server.log, { term, command })
  const index = log.length
  const matchIndex = withOwnMatchIndex(server, server.matchIndex, index)
  const { commitIndex, stateMachine, effects } = advanceCommitIndex(server, log, matchIndex, config)
  return {
    patch: { log, matchIndex, commitIndex, stateMachine },
    effects: [
      ...replicateLog({ ...server, log, commitIndex }, event),
      note('appended', { client: from, what: formatRaftCommand(command), index, term }, 'routine'),
      ...effects,
    ],
  }
}

// AppendEntries replies

/** Updates a follower's progress, then any membership change and pending reads. Ignores replies of earlier terms. */
export function handleAppendEntriesReply(
  server: RaftServerState,
  event: RaftEventOf<'appendEntriesReply'>,
): RaftHandlerResult {
  const { from, message } = event
  const member = indexOfMember(server.members, from)
  if (message.term < server.currentTerm || member < 0) return {}
  const ackedSendTimes = raiseAt(server.ackedSendTimes, member, message.sentAt)
  const handler = message.success ? handleSuccess : handleRejection
  const progress = handler(server, ackedSendTimes, member, event)
  const decision = server.targetMembers.length === 0 ? progress : advanceMembershipChange(server, progress, event)
  if (server.pendingReads.length === 0) return decision
  const { patch, effects } = decision
  const served = servePendingReads({ ...server, ...patch }, event)
  return { patch: { ...patch, pendingReads: served.reads }, effects: [...effects, ...served.effects] }
}

type ReplyHandler = (
  server: RaftServerState,
  ackedSendTimes: RaftServerState['ackedSendTimes'],
  member: number,
  event: RaftEventOf<'appendEntriesReply'>,
) => Required<RaftHandlerResult>

/** "If successful: update nextIndex and matchIndex for follower" (§5.3). */
const handleSuccess: ReplyHandler = (server, ackedSendTimes, member, event) => {
  const { index } = event.message
  const { log } = server
  const next = server.nextIndex[member] ?? 1
  // A follower whose next entry was discarded has been sent no entries since.
  const wasBehindSnapshot = next <= getLastIncludedIndex(log)
  if (index <= (server.matchIndex[member] ?? 0) && !wasBehindSnapshot) return { patch: { ackedSendTimes }, effects: [] }
  const matchIndex = raiseAt(server.matchIndex, member, index)
  const nextIndex = raiseAt(server.nextIndex, member, index + 1)
  const { commitIndex, stateMachine, effects } = advanceCommitIndex(server, log, matchIndex, event.config)
  const patch = { ackedSendTimes, matchIndex, nextIndex, commitIndex, stateMachine }
  // Send more only if the last batch could not hold all entries. Otherwise they are already in flight.
  const isAllSent = !wasBehindSnapshot && log.length < next + event.config.maxEntriesPerMessage
  if (isAllSent) return { patch, effects }
  return { patch, effects: [...effects, sendAppendEntries({ ...server, ...patch }, member, event)] }
}

/** "If AppendEntries fails because of log inconsistency: decrement nextIndex and retry" (§5.3), unless stale. */
const handleRejection: ReplyHandler = (server, ackedSendTimes, member, event) => {
  const rejectedIndex = event.message.index
  const next = server.nextIndex[member] ?? 1
  if (rejectedIndex > 0 && rejectedIndex + 1 >= next && rejectedIndex <= getLastIncludedIndex(server.log)) {
    const { patch, effects = [] } = sendInstallSnapshot(server, event)
    return { patch: { ackedSendTimes, ...patch }, effects }
  }
  if (rejectedIndex === 0 || rejectedIndex + 1 !== next) return { patch: { ackedSendTimes }, effects: [] }
  const nextIndex = server.nextIndex.with(member, rejectedIndex)
  return {
    patch: { ackedSendTimes, nextIndex },
    effects: [sendAppendEntries({ ...server, nextIndex }, member, event)],
  }
}

const raiseAt = (values: readonly number[], member: number, value: number): readonly number[] =>
  value > (values[member] ?? 0) ? values.with(member, value) : values

/** In a single-server cluster, acknowledges the entries that the leader persisted in earlier steps. */
function acknowledgeOwnLog(server: RaftServerState, event: RaftEventOf<'heartbeatTimeout'>): RaftHandlerResult {
  const { self: from, currentTerm: term, log } = server
  const type = 'appendEntriesReply'
  const message = { type, term, success: true, index: log.length, sentAt: event.mono } as const
  return handleAppendEntriesReply(server, { ...event, type, from, message })
}
