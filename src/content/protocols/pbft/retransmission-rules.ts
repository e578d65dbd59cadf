import { pbftSpec } from './definitions.ts'
import type { PbftEvent, PbftEventOf, PbftHandlerResult, PbftLogSlot, PbftReplicaState } from './definitions.ts'
import { PBFT_MESSAGE_NAMES, type PbftMessage, type PbftStatusMessage } from './messages.ts'
import {
  mergePbftHandlerResults,
  getPrimaryOfPbftView,
  isPbftReplicaChangingView,
  restartPbftStatusTimer,
} from './replica-state-helpers.ts'

/**
 * The 1999 paper leaves retransmission out. As in its authors' later implementation, the receiver asks for it with a
 * STATUS message. Here a replica sends STATUS only if it may lack something, so a run without faults has none.
 */

const { note, send, sendToOthers } = pbftSpec

type Replica = PbftReplicaState

export const hasPbftReplicaRestarted = (replica: Replica): boolean => replica.hasRestarted

/** Starts the STATUS timer on a client's request. Other replicas may lack votes, even if this one has executed it. */
export const startStatusTimerOnRequest = (
  replica: Replica,
  { from, message, config }: PbftEventOf<'request'>,
): PbftHandlerResult =>
  from === message.request.client && !replica.isStatusTimerRunning ? restartPbftStatusTimer(config) : {}

export function sendPbftStatus(replica: Replica, { type, config }: PbftEvent): PbftHandlerResult {
  const { view, stable, service, log } = replica
  const status: PbftStatusMessage = {
    type: 'status',
    view,
    isChangingView: isPbftReplicaChangingView(replica),
    checkpoint: stable,
    lastExecuted: service.seq,
    committed: log.filter(({ committed }) => committed?.view === view).map(({ seq }) => seq),
  }
  const reason = type === 'start' ? note('asksAfterRestart') : note('asksForMissing', { seq: service.seq }, 'routine')
  return mergePbftHandlerResults(
    { patch: { isStatusTimerRunning: false }, effects: [reason, ...sendToOthers(replica, status)] },
    replica.isViewTimerRunning ? restartPbftStatusTimer(config) : {},
  )
}

export function sendStateTransfer({ stable, snapshots }: Replica, event: PbftEventOf<'status'>): PbftHandlerResult {
  const { from, message: status } = event
  // The sender's own proof may be for a checkpoint that this replica has taken but does not know to be stable.
  const checkpoint = stable.seq > status.checkpoint.seq ? stable : status.checkpoint
  const state = snapshots.find(({ seq }) => seq === checkpoint.seq)
  if (!state || (checkpoint === status.checkpoint && status.lastExecuted >= checkpoint.seq)) return {}
  return { effects: [note('sendsState', { from, seq: state.seq }), send(from, { type: 'state', checkpoint, state })] }
}

function getMissingPhaseMessages(replica: Replica, slot: PbftLogSlot, status: PbftStatusMessage): PbftMessage[] {
  const { seq, accepted } = slot
  if (!accepted || accepted.view < status.view || seq <= status.checkpoint.seq) return []
  if (accepted.view === status.view && status.committed.includes(seq)) return []
  const { self } = replica
  const vote = { ...accepted, replica: self }
  const first: PbftMessage =
    getPrimaryOfPbftView(replica, accepted.view) === self
      ? { type: 'prePrepare', ...accepted }
      : { type: 'prepare', ...vote }
  const hasSentCommit = slot.commits.some((commit) => commit.replica === self && commit.view === accepted.view)
  return hasSentCommit ? [first, { type: 'commit', ...vote }] : [first]
}

/** Resends this replica's own messages. It also relays NEW-VIEW, which the primary has signed. */
export function resendMissingPbftMessages(
  replica: Replica,
  { from, message: status }: PbftEventOf<'status'>,
): PbftHandlerResult {
  const { self, newView, viewChanges, checkpoints, log } = replica
  const firstOpenView = status.isChangingView ? status.view : status.view + 1
  const missing: readonly PbftMessage[] = [
    ...(newView && newView.view >= firstOpenView ? [newView] : []),
    ...viewChanges.filter((message) => message.replica === self && message.view >= firstOpenView),
    ...checkpoints.filter((message) => message.replica === self && message.seq > status.checkpoint.seq),
    ...log.flatMap((slot) => getMissingPhaseMessages(replica, slot, status)),
  ]
  if (missing.length === 0) return {}
  const messages = [...new Set(missing.map(({ type }) => PBFT_MESSAGE_NAMES[type]))].join(', ')
  return {
    effects: [
      note('resends', { from, messages }, 'routine'),
      ...missing.map((message) => send(from, { ...message, isResent: true })),
    ],
  }
}
