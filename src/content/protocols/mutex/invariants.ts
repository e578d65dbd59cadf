import type { Invariant, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { happenedBefore, recordCausalEvent } from '../../../core/protocol-kit/happened-before.ts'
import type { CausalEvent, LatestEventByNode } from '../../../core/protocol-kit/happened-before.ts'
import { getNotesEmittedInStep, getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { omit } from '../../../lib/omit.ts'
import type { MutexConfig, MutexNodeState, MutexRequest } from './definitions.ts'
import {
  formatMutexRequest,
  getMutexPhase,
  classifyMutexTransition,
  isOlderMutexRequest,
} from './request-and-phase-helpers.ts'
import { findStarvedMutexRequests } from './wait-for-graph.ts'

type MutexInvariant<State> = Invariant<State, MutexNodeState>

/** With fencing, the resource protects itself, and the ring no longer claims to have only one holder. */
const isWithoutFencing = ({ algorithm, regenerate, fencing }: MutexConfig): boolean =>
  !(algorithm === 'token-ring' && regenerate && fencing)

const mutualExclusion: MutexInvariant<readonly NodeId[]> = {
  id: 'mutual-exclusion',
  title: 'Mutual exclusion: at most one node is in the critical section',
  start: () => [],
  step(inside, { node }, before, after) {
    const { enters, exits } = classifyMutexTransition(before, after)
    if (!enters) return { state: exits ? inside.filter((id) => id !== node) : inside }
    const [other] = inside
    const state = [...inside, node]
    if (other === undefined) return { state }
    const why = `${node} entered the critical section while ${other} was in it.`
    return { state, violation: { why, nodes: [other, node] } }
  },
  isResolved: (_violation, _before, _after, inside) => inside.length <= 1,
  isGuaranteed: (config) => isWithoutFencing(config as MutexConfig),
}

const everyRequestGranted: MutexInvariant<readonly NodeState<MutexNodeState>[]> = {
  id: 'every-request-granted',
  title: 'Liveness: every request is eventually granted',
  start: (nodes) => nodes,
  step: (nodes, _event, before, after) => ({
    state: before === after ? nodes : nodes.map((node) => (node.id === after.id ? after : node)),
  }),
  findWaiting: findStarvedMutexRequests,
}

const happenedBeforeOrder: MutexInvariant<{
  history: LatestEventByNode
  waiting: Readonly<Record<NodeId, CausalEvent>>
}> = {
  id: 'happened-before-order',
  title: 'Ordering: requests are granted in happened-before order',
  start: () => ({ history: {}, waiting: {} }),
  step(previous, event, before, after) {
    const { node } = event
    const history = recordCausalEvent(previous.history, event)
    const { requests, enters } = classifyMutexTransition(before, after)
    const request = requests ? history[node] : previous.waiting[node]
    if (!request) return { state: { ...previous, history } }
    if (getMutexPhase(after) === 'wanted')
      return { state: { history, waiting: { ...previous.waiting, [node]: request } } }
    const state = { history, waiting: omit(previous.waiting, node) }
    const earlier = enters && Object.values(previous.waiting).find((other) => happenedBefore(other, request))
    if (!earlier) return { state }
    const why = `${earlier.node}’s request happened before ${node}’s request, but ${node} entered first.`
    return { state, violation: { why, nodes: [earlier.node, node] } }
  },
  isGuaranteed: ({ algorithm }) => algorithm === 'lamport' || algorithm === 'ricart-agrawala',
}

/** Takes each timestamp from the REQUEST that was sent. */
const timestampOrder: MutexInvariant<{ sent: Readonly<Record<NodeId, number>>; last?: MutexRequest }> = {
  id: 'timestamp-order',
  title: 'Nodes enter in the order of (timestamp, node id)',
  only: { algorithm: ['lamport', 'ricart-agrawala'] },
  start: () => ({ sent: {} }),
  step(previous, { node }, before, after, _config, effects = []) {
    const [send] = getMessagesSentInStep<{ type: 'request'; timestamp: number }>({ effects }, 'request')
    if (send) return { state: { ...previous, sent: { ...previous.sent, [node]: send.message.timestamp } } }
    const { sent, last } = previous
    const timestamp = sent[node]
    if (timestamp === undefined || !classifyMutexTransition(before, after).enters) return { state: previous }
    const request = { node, timestamp }
    const state = { sent, last: request }
    if (!last || !isOlderMutexRequest(request, last)) return { state }
    const why = `The request ${formatMutexRequest(last)} was granted before the request ${formatMutexRequest(request)}.`
    return { state, violation: { why, nodes: [...new Set([last.node, node])] } }
  },
}

/**
 * With one token, every token that arrives is the one that was sent last. The state is the step of that send, or the
 * node that holds the token. A token that is lost never arrives, so replacing it is not a violation.
 */
const oneToken: MutexInvariant<{ sentInStep?: number; holder?: NodeId }> = {
  id: 'one-token',
  title: 'There is at most one token',
  only: { algorithm: ['token-ring'] },
  start: () => ({}),
  step(token, { type, node, from, step, sentInStep }, _before, _after, _config, effects = []) {
    if (type === 'crash' && token.holder === node) return { state: {} }
    const isPassed = getMessagesSentInStep({ effects }, 'token').length > 0
    const isNewHolder = type === 'token' || type === 'tokenTimeout'
    const state = isPassed ? { sentInStep: step } : isNewHolder ? { holder: node } : token
    if (type === 'token' && sentInStep !== token.sentInStep) {
      return {
        state,
        violation: { why: `${node} received a token from ${from}, but another token exists.`, nodes: [node] },
      }
    }
    if (type !== 'tokenTimeout' || token.holder === undefined) return { state }
    const why = `${node} created a token while ${token.holder} held another one.`
    return { state, violation: { why, nodes: [node, token.holder] } }
  },
  isGuaranteed: (config) => isWithoutFencing(config as MutexConfig),
}

const noStaleWrite: MutexInvariant<{ generation: number; writer?: NodeId }> = {
  id: 'no-stale-write',
  title: 'The resource accepts no write with an old token after a write with a newer token',
  only: { algorithm: ['token-ring'], regenerate: [true] },
  start: () => ({ generation: 0 }),
  step(newest, { node, from }, _before, _after, _config, effects = []) {
    const [accepted] = getNotesEmittedInStep({ effects }, 'acceptsWrite')
    if (!accepted || from === undefined) return { state: newest }
    const generation = Number(accepted['generation'])
    if (generation >= newest.generation) return { state: { generation, writer: from } }
    const why = `${node} accepted ${from}’s write with token ${generation} after ${newest.writer}’s write with token ${newest.generation}.`
    return { state: newest, violation: { why, nodes: [node, from] } }
  },
  whyVacuous: ({ writer }) => (writer === undefined ? 'No shared resource has received a write.' : undefined),
}

export const mutexInvariants = [
  mutualExclusion,
  everyRequestGranted,
  happenedBeforeOrder,
  timestampOrder,
  oneToken,
  noStaleWrite,
]
