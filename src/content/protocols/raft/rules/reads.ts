import type { EngineEffect, NodeId } from '../../../../core/engine/protocol.ts'
import { getTermAtLogIndex } from '../log.ts'
import { readStateMachineKey, type CachedSessionResponse } from '../key-value-state-machine.ts'
import { raftSpec } from '../definitions.ts'
import type { RaftInputEvent, RaftEventOf, PendingLeaderRead, RaftServerState } from '../definitions.ts'
import { getQuorumContactTime, hasRecentLeaderContact, getMsSinceLeaderContact } from './all-servers.ts'

/** This file implements reads that bypass the log: ReadIndex, lease and local reads (thesis §6.4). */

const { note, send } = raftSpec

interface ReadProgress {
  readonly reads: readonly PendingLeaderRead[]
  readonly effects: readonly EngineEffect[]
}

/** Serves a read or queues it. If it is queued, the caller must send heartbeats to confirm leadership. */
export function handleLeaderRead(server: RaftServerState, event: RaftEventOf<'request'>): ReadProgress {
  const { from: client, message, mono, config } = event
  const read: PendingLeaderRead = { client, id: message.id, key: message.key ?? '', receivedAt: mono }
  if (config.readMode === 'local') {
    const localNote = note('readLocally', { client, index: server.commitIndex })
    return { reads: server.pendingReads, effects: [respondToRead(server, read), localNote] }
  }
  const pendingReads = [...server.pendingReads, read]
  const served = servePendingReads({ ...server, pendingReads }, event)
  if (served.reads !== pendingReads) return served
  const heldNote = hasCommittedInTerm(server)
    ? note('readHeld', { client }, 'routine')
    : note('readHeldForTerm', { client, term: server.currentTerm })
  return { reads: pendingReads, effects: [heldNote] }
}

/** Responds to each pending read once a majority has confirmed this leader, or while its lease is valid. */
export function servePendingReads(server: RaftServerState, event: RaftInputEvent): ReadProgress {
  const { pendingReads } = server
  if (!hasCommittedInTerm(server)) return { reads: pendingReads, effects: [] }
  const hasLease = event.config.readMode === 'lease' && hasRecentLeaderContact(server, event)
  const confirmedAt = getQuorumContactTime(server)
  const canServe = ({ receivedAt }: PendingLeaderRead) => hasLease || receivedAt <= confirmedAt
  const ready = pendingReads.filter(canServe)
  if (ready.length === 0) return { reads: pendingReads, effects: [] }
  const silentMs = getMsSinceLeaderContact(server, event)
  return {
    reads: pendingReads.filter((read) => !canServe(read)),
    effects: ready.flatMap((read) => [
      respondToRead(server, read),
      read.receivedAt <= confirmedAt
        ? note('readConfirmed', { client: read.client, index: server.commitIndex }, 'routine')
        : note('readUnderLease', { client: read.client, silentMs }, 'routine'),
    ]),
  }
}

/** Returns true once an entry of the current term is committed. Until then a leader's commit index may be stale. */
const hasCommittedInTerm = ({ log, commitIndex, currentTerm }: RaftServerState): boolean =>
  getTermAtLogIndex(log, commitIndex) === currentTerm

const respondToRead = ({ stateMachine }: RaftServerState, { client, id, key }: PendingLeaderRead): EngineEffect =>
  respondToRaftClient(client, id, { outcome: 'ok', value: readStateMachineKey(stateMachine, key) })

export const respondToRaftClient = (
  client: NodeId,
  id: string,
  { outcome, value }: Omit<CachedSessionResponse, 'serial'>,
): EngineEffect => send(client, { type: 'response', id, outcome, ...(value !== undefined && { value }) })
