import type { MessageLabel, NodeRoleDisplay, NodeState } from '../../../core/engine/protocol.ts'
import { createCollectionRowVisual, type ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { MutexMessage, MutexNodeState } from './definitions.ts'
import { formatMutexRequest, getMutexPhase } from './request-and-phase-helpers.ts'

const KIND_BY_PHASE = { released: 'follower', wanted: 'candidate', held: 'holder' } as const

function getDetail({ algorithm, votedFor, hasClock, request, clock }: MutexNodeState): string | undefined {
  if (algorithm === 'maekawa') return votedFor ? `voted ${votedFor.node}` : 'vote free'
  if (hasClock) return request ? formatMutexRequest(request) : `clock ${clock}`
  return undefined
}

export function viewMutexNode(state: NodeState<MutexNodeState>): NodeRoleDisplay {
  const { context: node } = state
  if (node.job === 'resource') return { kind: 'other', label: 'resource' }
  if (node.job === 'coordinator') {
    return { kind: 'other', label: 'coordinator', detail: node.disk.holder ? `holder ${node.disk.holder}` : 'free' }
  }
  const phase = getMutexPhase(state)
  const detail = getDetail(node)
  const isVoting = node.algorithm === 'maekawa'
  const needed = isVoting ? node.votingSet.length : node.hasClock ? node.others.length : 0
  return {
    kind: KIND_BY_PHASE[phase],
    label: phase.toUpperCase(),
    timer: phase === 'held' ? 'exit' : 'token',
    ...(detail !== undefined && { detail }),
    ...(phase === 'wanted' && needed > 0 && { badge: `${node.permissions.length}/${needed}` }),
    ...(node.successor !== null && { successor: node.successor }),
    ...(isVoting && { related: node.votingSet }),
  }
}

const formatToken = (generation: number): string => (generation === 1 ? 'TOKEN' : `TOKEN ${generation}`)

export function getMutexVisuals({ context: node }: NodeState<MutexNodeState>): readonly ProtocolVisual[] {
  if (node.algorithm === 'token-ring') {
    const items = node.token === null ? [] : [{ text: formatToken(node.token), at: 1 }]
    return [createCollectionRowVisual('token', 'Token', items)]
  }
  const name = node.algorithm === 'ricart-agrawala' ? 'Deferred' : 'Queue'
  const waiting = node.algorithm === 'central' ? node.disk.queue : node.queue.map((request) => request.node)
  const items = waiting.map((id, i) => ({ text: id, at: i + 1, description: `${id} is number ${i + 1} in the queue.` }))
  return [createCollectionRowVisual('queue', name, items)]
}

export function labelMutexMessage(message: MutexMessage | ClientServerMessage): MessageLabel {
  if (message.type === 'token') return { text: formatToken(message.generation), routine: false }
  if (message.type === 'write') return { text: `WRITE, token ${message.generation}`, routine: false }
  // The timestamp of a REPLY only advances the receiver's clock.
  const showsTimestamp = 'timestamp' in message && message.type !== 'reply'
  return { text: `${message.type.toUpperCase()}${showsTimestamp ? `(${message.timestamp})` : ''}`, routine: false }
}
