import type { EngineEffect } from '../../../../core/engine/protocol.ts'
import { getDataPartitionHosts, getPartitionForKey } from '../membership-and-placement.ts'
import { findFreeVoltRow } from '../stored-procedures.ts'
import {
  applyVoltHostUpdates,
  toVoltHandlerResult,
  isPartitionLeader,
  partitionedStoreSpec,
  getHostedPartitions,
  type VoltHandlerResult,
  type VoltInputEvent,
  type VoltHostState,
  type QueuedProcedureCall,
  type VoltEventOf,
  type VoltStateWithEffects,
} from '../definitions.ts'
import { toProcedureCall, isVoltLeaderCaughtUp, executeAndReplicateCall } from './replication.ts'

const { note, send, startTimerUntil } = partitionedStoreSpec

/** Returns whether a request must go through this host's queue, where a partition runs one call at a time. */
export function mustQueueCall(host: VoltHostState, { message, config }: VoltEventOf<'request'>): boolean {
  const { op, key = '' } = message
  if (op === 'prices') return findLedPartition(host) !== undefined
  const partition = getPartitionForKey(host.cluster.catalog, key)
  const isOrdered = op !== 'read' || config.reads === 'safe'
  return config.callMs > 0 && isOrdered && isPartitionLeader(host, partition) && isVoltLeaderCaughtUp(host, partition)
}

const findLedPartition = (host: VoltHostState): number | undefined =>
  getHostedPartitions(host).find((partition) => isPartitionLeader(host, partition))

export function enqueueProcedureCall(host: VoltHostState, event: VoltEventOf<'request'>): VoltHandlerResult {
  const { from: client } = event
  const call = toProcedureCall(event)
  const keyPartition = getPartitionForKey(host.cluster.catalog, call.key)
  const partition = call.procedure === 'prices' ? (findLedPartition(host) ?? keyPartition) : keyPartition
  const update = startQueuedProcedureCalls(
    { ...host, queue: [...host.queue, { partition, call, client, endsAt: null }] },
    event,
  )
  const mustWait = update.state.queue.at(-1)?.endsAt === null
  return { patch: update.state, effects: [...(mustWait ? [note('waits', { client })] : []), ...update.effects] }
}

export const isReportQueryOp = (_host: VoltHostState, { op }: VoltEventOf<'op'>): boolean => op.op === 'report'

/** Queues a long report query on every partition that this host leads. It only takes time and has no result. */
export function enqueueVoltReportQuery(host: VoltHostState, event: VoltEventOf<'op'>): VoltHandlerResult {
  const call = { id: event.op.id, procedure: 'report', key: '', value: null, acceptedAt: event.wall }
  const reports = getHostedPartitions(host)
    .filter((partition) => isPartitionLeader(host, partition))
    .map((partition): QueuedProcedureCall => ({ partition, call, client: null, endsAt: null }))
  return toVoltHandlerResult(startQueuedProcedureCalls({ ...host, queue: [...host.queue, ...reports] }, event))
}

/** How long a report query takes, as a multiple of an ordinary call. */
const REPORT_COST_CALLS = 20

/** Returns how long a queued call runs before it yields, and how much work is left, in units of `callMs`. */
function getNextSlice(
  { call, remainingCalls = REPORT_COST_CALLS }: QueuedProcedureCall,
  { reports }: VoltInputEvent['config'],
): { readonly calls: number; readonly remainingCalls?: number } {
  if (call.procedure !== 'report') return { calls: 1 }
  return reports === 'whole'
    ? { calls: remainingCalls, remainingCalls: 0 }
    : { calls: 1, remainingCalls: remainingCalls - 1 }
}

export function startQueuedProcedureCalls(host: VoltHostState, event: VoltInputEvent): VoltStateWithEffects {
  const initial: VoltStateWithEffects = { state: { ...host, queue: [] }, effects: [] }
  const started = host.queue.reduce(
    (update, entry) => applyVoltHostUpdates(update, (state) => startOrWait(state, entry, event)),
    initial,
  )
  const endsAt = getNextEndTime(started.state)
  if (endsAt === Infinity) return started
  const next = startTimerUntil('call', endsAt, event.mono)
  return { state: started.state, effects: [...started.effects, next] }
}

/** Adds a call to the host's queue, and starts it unless an earlier call is occupying its partition. */
function startOrWait(host: VoltHostState, entry: QueuedProcedureCall, event: VoltInputEvent): VoltStateWithEffects {
  const { partition, call, client, endsAt } = entry
  const { rules, callMs } = event.config
  const isBusy = host.queue.some((other) => other.partition === partition && (other.endsAt !== null || other.isBlocked))
  const append = (last: QueuedProcedureCall): VoltStateWithEffects => ({
    state: { ...host, queue: [...host.queue, last] },
    effects: [],
  })
  if (endsAt !== null || entry.isBlocked || (rules['one-at-a-time'] && isBusy)) return append(entry)
  const { calls, ...rest } = getNextSlice(entry, event.config)
  const running = { ...entry, ...rest, endsAt: event.mono + callMs * 1000 * calls }
  const replica = host.replicas[partition]
  const found = replica && findFreeVoltRow(replica, call.key, event.config)
  if (rules['one-at-a-time'] || !client || call.procedure === 'prices' || found === undefined) return append(running)
  const { state } = append({ ...running, call: { ...call, found } })
  return { state, effects: isBusy ? [note('overlaps', { client, row: `${call.key} ${found}` })] : [] }
}

const getNextEndTime = ({ queue }: VoltHostState): number => Math.min(...queue.map(({ endsAt }) => endsAt ?? Infinity))

export function finishRunningProcedureCall(host: VoltHostState, event: VoltEventOf<'callTimeout'>): VoltHandlerResult {
  const endsAt = getNextEndTime(host)
  const ended = host.queue.find((entry) => entry.endsAt === endsAt)
  if (!ended) return {}
  if (ended.isBlocked === false) {
    const queue = host.queue.map((entry) => (entry === ended ? { ...entry, endsAt: null, isBlocked: true } : entry))
    const { state, effects } = startQueuedProcedureCalls({ ...host, queue }, event)
    return { patch: state, effects: [...reportCallFragmentDone(host, ended), ...effects] }
  }
  const others = host.queue.filter((entry) => entry !== ended)
  // The rest of a report goes to the back of the queue, behind calls that arrived in the meantime.
  const state = { ...host, queue: ended.remainingCalls ? [...others, { ...ended, endsAt: null }] : others }
  return toVoltHandlerResult(
    applyVoltHostUpdates(finishCall(state, ended, event), (finished) => startQueuedProcedureCalls(finished, event)),
  )
}

/** Tells the coordinator of a multi-partition call that this partition has run its part and is waiting. */
export function reportCallFragmentDone(
  { self, cluster }: VoltHostState,
  { partition, call }: QueuedProcedureCall,
): readonly EngineEffect[] {
  const [leader] = getDataPartitionHosts(cluster, 0)
  return leader === undefined || leader === self
    ? []
    : [send(leader, { type: 'stands', epoch: cluster.epoch, partition, id: call.id })]
}

function finishCall(
  host: VoltHostState,
  { partition, call, client }: QueuedProcedureCall,
  event: VoltInputEvent,
): VoltStateWithEffects {
  const replica = host.replicas[partition]
  if (client === null || !replica) return { state: host, effects: [] }
  if (call.procedure !== 'prices') return executeAndReplicateCall(host, partition, replica, { call, client }, event)
  return { state: host, effects: [send(client, { type: 'response', id: call.id, outcome: 'ok' })] }
}
