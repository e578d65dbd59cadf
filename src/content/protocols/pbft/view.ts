import type { MessageLabel, NodeRoleDisplay, NodeState } from '../../../core/engine/protocol.ts'
import { createCollectionRowVisual } from '../../../core/engine/protocol-visuals.ts'
import type { CollectionVisualItem, ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { PbftClientState } from './client.ts'
import type { PbftLogSlot, PbftReplicaState } from './definitions.ts'
import { PBFT_MESSAGE_NAMES, type PbftMessage } from './messages.ts'
import { getMatchingPbftVoters, getPrimaryOfPbftView, isPbftReplicaChangingView } from './replica-state-helpers.ts'

export function viewPbftReplica({ context }: NodeState<PbftReplicaState>): NodeRoleDisplay {
  const { self, view } = context
  const common = { epoch: view, detail: `view ${view}`, isDetailEssential: true, timer: 'view' }
  if (isPbftReplicaChangingView(context)) return { ...common, kind: 'candidate', label: 'view change' }
  return getPrimaryOfPbftView(context, view) === self
    ? { ...common, kind: 'leader', label: 'primary' }
    : { ...common, kind: 'follower', label: 'backup' }
}

export const viewPbftClient = ({ leaf }: NodeState<PbftClientState>): NodeRoleDisplay => ({
  kind: 'client',
  label: leaf.path,
})

/** Describes a slot by its request and vote counts. A slot that has only votes has no request to show. */
export function describePbftLogSlot(
  { service }: PbftReplicaState,
  slot: PbftLogSlot,
): CollectionVisualItem | undefined {
  const { seq, accepted, prepared, committed } = slot
  const isExecuted = seq <= service.seq && committed !== null
  const proposal = isExecuted && accepted?.request !== committed.request ? committed : accepted
  if (!proposal) return undefined
  const { view, request } = proposal
  const prepares = getMatchingPbftVoters(slot.prepares, proposal).length
  const commits = getMatchingPbftVoters(slot.commits, proposal).length
  const isPrepared = prepared?.view === view
  const phase = isExecuted
    ? 'executed'
    : committed?.view === view
      ? 'committed'
      : isPrepared
        ? 'prepared'
        : 'pre-prepared'
  return {
    at: seq,
    text: request.operation,
    shortVersion: `P${prepares} C${commits}`,
    state: isExecuted ? 'sure' : isPrepared ? 'plain' : 'open',
    description: `Number ${seq}: ${request.operation} is ${phase}. Matching votes in view ${view}: ${prepares} PREPARE, ${commits} COMMIT.`,
  }
}

/** Shows the log of a running, correct replica. A Byzantine replica's log does not reflect what it sent. */
export function getPbftVisuals({ context, byzantine, up }: NodeState<PbftReplicaState>): readonly ProtocolVisual[] {
  const slots = byzantine === undefined && up !== 'down' ? context.log : []
  const items = slots.flatMap((slot) => describePbftLogSlot(context, slot) ?? [])
  return [createCollectionRowVisual('slots', 'Log', items)]
}

function formatArguments(message: PbftMessage): string {
  switch (message.type) {
    case 'request':
      return message.request.operation
    case 'prePrepare':
    case 'prepare':
    case 'commit':
      return `v${message.view}, #${message.seq}, ${message.request.operation}`
    case 'reply':
      return String(message.result)
    case 'checkpoint':
      return `#${message.seq}`
    case 'state':
      return `#${message.checkpoint.seq}`
    default:
      return `v${message.view}`
  }
}

export function labelPbftMessage(sent: PbftMessage | ClientServerMessage): MessageLabel {
  // PBFT has its own client, so no node sends the default client's messages.
  const message = sent as PbftMessage
  const { type, isResent = false } = message
  return {
    text: `${PBFT_MESSAGE_NAMES[type]}(${formatArguments(message)})${isResent ? ', resent' : ''}`,
    routine: type === 'status',
  }
}
