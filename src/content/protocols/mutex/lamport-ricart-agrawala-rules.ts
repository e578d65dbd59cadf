import type { NodeId } from '../../../core/engine/protocol.ts'
import { mutexSpec } from './definitions.ts'
import type {
  MutexEvent,
  MutexEventOf as EventOf,
  MutexHandlerResult as Result,
  MutexNodeState as State,
  MutexRequest,
} from './definitions.ts'
import { formatMutexRequest, insertRequestByTimestamp, isOlderMutexRequest } from './request-and-phase-helpers.ts'

/** The two algorithms that ask every node. Every send and receive advances the clock; a multicast is one send. */

const { note, send } = mutexSpec

const getIncomingRequest = ({ from, message }: EventOf<'request'>): MutexRequest => ({
  node: from,
  timestamp: message.timestamp ?? 0,
})

export const multicastMutexRequest = ({ others, clock: timestamp }: State): Result => ({
  effects: [note('multicasts', { timestamp }), ...others.map((to) => send(to, { type: 'request', timestamp }))],
})

// Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978

export const enqueueOwnMutexRequest = ({ queue, request }: State, { config }: MutexEvent): Result =>
  request ? { patch: { queue: insertRequestByTimestamp(queue, request, config.rules['tie-break']) } } : {}

export function enqueueAndAckMutexRequest(node: State, event: EventOf<'request'>): Result {
  const request = getIncomingRequest(event)
  const queue = insertRequestByTimestamp(node.queue, request, event.config.rules['tie-break'])
  const clock = node.clock + 1
  return {
    patch: { queue, clock },
    effects: [
      note('acknowledges', { request: formatMutexRequest(request), position: queue.indexOf(request) + 1 }),
      send(event.from, { type: 'ack', timestamp: clock }),
    ],
  }
}

export const receiveMutexAck = (_node: State, { from, message }: EventOf<'ack'>): Result => ({
  effects: [note('getsAck', { from, timestamp: message.timestamp })],
})

/** Records the nodes that have sent any message, not only an ACK, later than the request in (timestamp, node) order. */
export function recordLamportMutexPermission(
  { request, others, latest, permissions }: State,
  { config }: MutexEvent,
): Result {
  if (!request) return {}
  const hasSentLater = (node: NodeId) =>
    isOlderMutexRequest(request, { node, timestamp: latest[node] ?? 0 }, config.rules['tie-break'])
  const later = others.filter(hasSentLater)
  return later.length === permissions.length ? {} : { patch: { permissions: later } }
}

export const canEnterLamportMutex = (node: State): boolean =>
  node.queue[0]?.node === node.self && hasAllMutexReplies(node)

export const noteLamportMutexEntry = ({ request }: State): Result => ({
  effects: request ? [note('isFirst', { request: formatMutexRequest(request) })] : [],
})

export const multicastMutexRelease = ({ self, others, queue, clock }: State): Result => ({
  patch: { queue: queue.filter(({ node }) => node !== self), clock: clock + 1 },
  effects: others.map((to) => send(to, { type: 'release', timestamp: clock + 1 })),
})

/** Keeps a newer request of the same node, which can overtake the RELEASE if the links are not FIFO. */
export const dequeueReleasedMutexRequest = ({ queue }: State, { from, message }: EventOf<'release'>): Result => ({
  patch: { queue: queue.filter(({ node, timestamp }) => node !== from || timestamp > (message.timestamp ?? 0)) },
  effects: [note('dequeues', { from })],
})

// Ricart and Agrawala, "An Optimal Algorithm for Mutual Exclusion in Computer Networks", 1981

export const isOwnRequestOlder = ({ request }: State, event: EventOf<'request'>): boolean =>
  request !== null && isOlderMutexRequest(request, getIncomingRequest(event), event.config.rules['tie-break'])

const describeRequests = (own: MutexRequest, other: MutexRequest) => ({
  from: other.node,
  own: formatMutexRequest(own),
  request: formatMutexRequest(other),
})

export function sendMutexReply({ request, clock }: State, event: EventOf<'request'>): Result {
  const other = getIncomingRequest(event)
  return {
    patch: { clock: clock + 1 },
    effects: [
      request ? note('repliesWanted', describeRequests(request, other)) : note('repliesReleased', { from: other.node }),
      send(other.node, { type: 'reply', timestamp: clock + 1, request: other.timestamp }),
    ],
  }
}

export function deferMutexReply(node: State, event: EventOf<'request'>): Result {
  const other = getIncomingRequest(event)
  return {
    patch: { queue: [...node.queue, other] },
    effects: [
      node.request && !hasAllMutexReplies(node)
        ? note('defersWanted', describeRequests(node.request, other))
        : note('defersHeld', { from: other.node }),
    ],
  }
}

export const isNewMutexReply = ({ request, permissions }: State, { from, message }: EventOf<'reply'>): boolean =>
  message.request === request?.timestamp && !permissions.includes(from)

export const recordMutexReply = ({ permissions, others }: State, { from }: EventOf<'reply'>): Result => ({
  patch: { permissions: [...permissions, from] },
  effects: [note('getsReply', { from, count: permissions.length + 1, needed: others.length })],
})

export const hasAllMutexReplies = ({ permissions, others }: State): boolean => permissions.length === others.length

export function sendDeferredMutexReplies({ queue, clock }: State): Result {
  if (queue.length === 0) return {}
  return {
    patch: { queue: [], clock: clock + 1 },
    effects: queue.flatMap(({ node: to, timestamp }) => [
      note('repliesDeferred', { to }),
      send(to, { type: 'reply', timestamp: clock + 1, request: timestamp }),
    ]),
  }
}
