import type { EngineEffect } from '../../../../core/engine/protocol.ts'
import { getDataPartitionHosts } from '../membership-and-placement.ts'
import type { MultiPartitionRequest } from '../messages.ts'
import { applyVoltHostUpdates, toVoltHandlerResult, isPartitionLeader, partitionedStoreSpec } from '../definitions.ts'
import type {
  VoltHandlerResult,
  VoltInputEvent,
  VoltHostState,
  QueuedProcedureCall,
  VoltEventOf,
  VoltStateWithEffects,
} from '../definitions.ts'
import { toProcedureCall } from './replication.ts'
import { startQueuedProcedureCalls, reportCallFragmentDone } from './call-queue.ts'

const { note, send } = partitionedStoreSpec

// Multi-partition calls. Each partition runs its fragment, then blocks until all have done so. The leader of partition
// 0 coordinates one such call at a time, because two could deadlock.

export const isMultiPartitionCall = (_host: VoltHostState, { message, config }: VoltEventOf<'request'>): boolean =>
  message.op === 'prices' && config.priceList === 'divided'

export function forwardMultiPartitionCall(host: VoltHostState, event: VoltEventOf<'request'>): VoltHandlerResult {
  const { epoch } = host.cluster
  const [leader] = getDataPartitionHosts(host.cluster, 0)
  const request = { call: toProcedureCall(event), client: event.from, askedOf: host.self }
  if (leader === host.self) return toVoltHandlerResult(enqueue(host, request, event))
  return leader === undefined ? {} : { effects: [send(leader, { type: 'gather', epoch, ...request })] }
}

/** Queues a multi-partition call that another host forwarded to the coordinator. */
export const enqueueMultiPartitionCall = (host: VoltHostState, event: VoltEventOf<'gather'>): VoltHandlerResult => {
  const { call, client, askedOf } = event.message
  return isPartitionLeader(host, 0) ? toVoltHandlerResult(enqueue(host, { call, client, askedOf }, event)) : {}
}

function enqueue(host: VoltHostState, request: MultiPartitionRequest, event: VoltInputEvent): VoltStateWithEffects {
  if (host.multiPartitionCalls.some(({ call }) => call.id === request.call.id)) return { state: host, effects: [] }
  const state = { ...host, multiPartitionCalls: [...host.multiPartitionCalls, { ...request, blocked: [] }] }
  return host.multiPartitionCalls.length > 0 ? { state, effects: [] } : startNextCall(state, event)
}

function startNextCall(host: VoltHostState, event: VoltInputEvent): VoltStateWithEffects {
  const [next] = host.multiPartitionCalls
  if (!next) return { state: host, effects: [] }
  const ledPartitions = getAllPartitions(host).filter((partition) => isPartitionLeader(host, partition))
  const queue = [...host.queue, ...ledPartitions.map((partition) => createFragment(next.call, partition))]
  const { state, effects } = startQueuedProcedureCalls({ ...host, queue }, event)
  return { state, effects: [note('stopsAll', { client: next.client }), ...effects, ...sendFragments(host)] }
}

const getAllPartitions = ({ cluster }: VoltHostState): readonly number[] => [...cluster.catalog.homes.keys()]

const createFragment = (call: QueuedProcedureCall['call'], partition: number): QueuedProcedureCall => ({
  partition,
  call,
  client: null,
  endsAt: null,
  isBlocked: false,
})

/** Sends the current multi-partition call to the partitions on other hosts that have not run it yet. */
function sendFragments(host: VoltHostState): readonly EngineEffect[] {
  const [first] = host.multiPartitionCalls
  if (!first) return []
  const { epoch } = host.cluster
  return getAllPartitions(host)
    .filter((partition) => !isPartitionLeader(host, partition) && !first.blocked.includes(partition))
    .flatMap((partition) =>
      getDataPartitionHosts(host.cluster, partition)
        .slice(0, 1)
        .map((leader) => send(leader, { type: 'stand', epoch, partition, call: first.call })),
    )
}

/** Queues this partition's share of a multi-partition call, unless it is a duplicate. */
export function enqueueCallFragment(host: VoltHostState, event: VoltEventOf<'stand'>): VoltHandlerResult {
  const { epoch, partition, call } = event.message
  const isKnown = host.queue.some((entry) => entry.partition === partition && entry.call.id === call.id)
  if (epoch !== host.cluster.epoch || isKnown) return {}
  return toVoltHandlerResult(
    startQueuedProcedureCalls({ ...host, queue: [...host.queue, createFragment(call, partition)] }, event),
  )
}

export const resendFragmentMessages = (host: VoltHostState): readonly EngineEffect[] => [
  ...sendFragments(host),
  ...host.queue.filter(({ isBlocked }) => isBlocked).flatMap((fragment) => reportCallFragmentDone(host, fragment)),
]

export function handleFragmentDone(host: VoltHostState, { from, message }: VoltEventOf<'stands'>): VoltHandlerResult {
  const { epoch, partition, id } = message
  const [first, ...later] = host.multiPartitionCalls
  if (epoch !== host.cluster.epoch) return {}
  // The call has already finished, and the sender has not received the release.
  if (first?.call.id !== id) return { effects: [send(from, { type: 'goOn', epoch, id })] }
  return { patch: { multiPartitionCalls: [{ ...first, blocked: [...first.blocked, partition] }, ...later] } }
}

/** Completes a multi-partition call and releases the partitions, once all of them have run their part. */
export function finishIfAllFragmentsRan(host: VoltHostState, event: VoltInputEvent): VoltHandlerResult {
  const [first, ...multiPartitionCalls] = host.multiPartitionCalls
  if (!first) return {}
  const { call, client, askedOf, blocked } = first
  const isBlockedFragment = ({ isBlocked, call: { id } }: QueuedProcedureCall): boolean =>
    isBlocked === true && id === call.id
  const localBlocked = host.queue.filter(isBlockedFragment).map(({ partition }) => partition)
  const hasRun = (partition: number): boolean => blocked.includes(partition) || localBlocked.includes(partition)
  if (!getAllPartitions(host).every(hasRun)) return {}
  const { epoch } = host.cluster
  const leaders = getAllPartitions(host).flatMap((partition) =>
    getDataPartitionHosts(host.cluster, partition).slice(0, 1),
  )
  const others = [...new Set([...leaders, askedOf])].filter((node) => node !== host.self)
  const effects = [
    ...(askedOf === host.self ? [send(client, { type: 'response', id: call.id, outcome: 'ok' })] : []),
    ...others.map((node) =>
      send(node, { type: 'goOn', epoch, id: call.id, ...(node === askedOf && { answers: client }) }),
    ),
  ]
  const state = { ...host, multiPartitionCalls, queue: host.queue.filter((entry) => !isBlockedFragment(entry)) }
  return toVoltHandlerResult(
    applyVoltHostUpdates(
      { state, effects },
      (released) => startQueuedProcedureCalls(released, event),
      (started) => startNextCall(started, event),
    ),
  )
}

/** Unblocks this host's partitions after a multi-partition call. Responds to the client `message.answers`, if set. */
export function unblockDataPartitions(host: VoltHostState, event: VoltEventOf<'goOn'>): VoltHandlerResult {
  const { id, answers } = event.message
  const responses = answers === undefined ? [] : [send(answers, { type: 'response', id, outcome: 'ok' })]
  const queue = host.queue.filter(({ call }) => call.id !== id)
  const { state, effects } = startQueuedProcedureCalls({ ...host, queue }, event)
  return { patch: state, effects: [...responses, ...effects] }
}

/** Drops all multi-partition calls on a membership change, because the coordinator or a participant may be gone. */
export const abortMultiPartitionCalls = (host: VoltHostState, event: VoltInputEvent): VoltStateWithEffects =>
  startQueuedProcedureCalls(
    { ...host, multiPartitionCalls: [], queue: host.queue.filter(({ isBlocked }) => isBlocked === undefined) },
    event,
  )
