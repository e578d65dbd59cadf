import type { EngineEffect, NodeId, Value } from '../../../../core/engine/protocol.ts'
import { getDataPartitionHosts, hostIdToNodeId, getPartitionForKey } from '../membership-and-placement.ts'
import {
  reverseVoltFreeRowOrder,
  getVoltTableRows,
  executeProcedureCall,
  getVoltReplicaTable,
} from '../stored-procedures.ts'
import type { StoredProcedureCall, VoltPartitionReplica, VoltTableRow } from '../stored-procedures.ts'
import type { PartitionedStoreMessage, VoltReplicaProgress } from '../messages.ts'
import {
  applyVoltHostUpdates,
  toVoltHandlerResult,
  getPartitionLeaderState,
  isPartitionLeader,
  partitionedStoreSpec,
  getOtherVoltReplicaHosts,
  getVoltReplicaProgress,
  type VoltConfig,
  type VoltHandlerResult,
  type VoltInputEvent,
  type VoltHostState,
  type VoltPartitionLeaderState,
  type VoltEventOf,
  type UnackedProcedureCall,
  type VoltStateWithEffects,
} from '../definitions.ts'
import { bufferForCommandLog, flushCommandLog } from './durability.ts'

const { note, send } = partitionedStoreSpec

const withReplica = (host: VoltHostState, partition: number, replica: VoltPartitionReplica): VoltHostState => ({
  ...host,
  replicas: { ...host.replicas, [partition]: replica },
})

const withLeaderState = (
  host: VoltHostState,
  partition: number,
  leaderState: VoltPartitionLeaderState,
): VoltHostState => ({
  ...host,
  leaderState: { ...host.leaderState, [partition]: leaderState },
})

export const sendToHosts = (nodes: readonly NodeId[], message: PartitionedStoreMessage): readonly EngineEffect[] =>
  nodes.map((node) => send(node, message))

/** Handles a client's stored procedure call on the partition's leader. In `fast` mode any replica serves reads. */
export function handleProcedureCall(host: VoltHostState, event: VoltEventOf<'request'>): VoltHandlerResult {
  const { self, cluster, replicas } = host
  const { from, message, config } = event
  const { id, op, key = '' } = message
  const partition = getPartitionForKey(cluster.catalog, key)
  const replica = replicas[partition]
  // Any replica serves a fast read immediately. A safe read is ordered like any other call.
  if (op === 'read' && replica && config.reads === 'fast')
    return { effects: [send(from, { type: 'response', id, outcome: 'ok', value: readValues(replica, key) })] }
  const [leader] = getDataPartitionHosts(cluster, partition)
  if (leader !== self || !replica) {
    const isElsewhere = leader !== undefined && leader !== self
    return { effects: [send(from, { type: 'redirect', id, ...(isElsewhere && { leader }) })] }
  }
  if (!isVoltLeaderCaughtUp(host, partition)) return rejectProcedureCall(host, event)
  return toVoltHandlerResult(
    executeAndReplicateCall(host, partition, replica, { call: toProcedureCall(event), client: from }, event),
  )
}

export const rejectProcedureCall = (
  _host: VoltHostState,
  { from, message }: VoltEventOf<'request'>,
): VoltHandlerResult => ({
  effects: [send(from, { type: 'redirect', id: message.id })],
})

/** Returns true if no replica is ahead of this leader. A new leader may have missed the old leader's last call. */
export const isVoltLeaderCaughtUp = (host: VoltHostState, partition: number): boolean =>
  getOtherVoltReplicaHosts(host, partition).every((node) => {
    const progress = getPartitionLeaderState(host, partition).progress[node]
    return progress !== undefined && progress.calls <= getVoltReplicaProgress(host, partition).calls
  })

export function toProcedureCall({ message, wall }: VoltEventOf<'request'>): StoredProcedureCall {
  const { id, op: procedure, key = '', value = null } = message
  return { id, procedure, key, value, acceptedAt: wall }
}

export function executeAndReplicateCall(
  host: VoltHostState,
  partition: number,
  replica: VoltPartitionReplica,
  { call, client }: Pick<UnackedProcedureCall, 'call' | 'client'>,
  event: VoltInputEvent,
): VoltStateWithEffects {
  const after = executeProcedureCall(replica, call, event)
  const number = after.calls
  const leaderState = getPartitionLeaderState(host, partition)
  const pending = [...leaderState.pending, { number, call, client, hash: after.hash, sentAt: event.mono }]
  const { epoch } = host.cluster
  const state = withReplica(withLeaderState(host, partition, { ...leaderState, pending }), partition, after)
  const effects = [
    note('runs', { client, number, ...describeOutcome(after, call) }),
    ...sendToHosts(getOtherVoltReplicaHosts(host, partition), { type: 'run', epoch, partition, number, call }),
  ]
  return applyVoltHostUpdates(
    { state, effects },
    (executed) => bufferForCommandLog(executed, partition, call, event.config),
    (logged) => commitCalls(logged, partition, event.config),
  )
}

const readValues = (replica: VoltPartitionReplica, key: string, call?: number): readonly Value[] =>
  getVoltTableRows(getVoltReplicaTable(replica, key), call).map(({ value }) => value)

const findWrittenRow = (replica: VoltPartitionReplica, { key, id }: StoredProcedureCall): VoltTableRow | undefined =>
  getVoltReplicaTable(replica, key).taken.find(({ op }) => op === id)

function describeOutcome(replica: VoltPartitionReplica, call: StoredProcedureCall) {
  const { procedure, key } = call
  if (procedure === 'read') return { procedure, what: `${key} has ${readValues(replica, key).join(', ') || 'no rows'}` }
  const row = findWrittenRow(replica, call)
  return { procedure, what: row ? `${key} ${row.number} = ${String(row.value)}` : `${key} has no free rows` }
}

/** Responds to the calls that every replica has executed (and, with a synchronous command log, flushed). */
function commitCalls(host: VoltHostState, partition: number, { commandLog }: VoltConfig): VoltStateWithEffects {
  const replica = host.replicas[partition]
  const leaderState = getPartitionLeaderState(host, partition)
  if (!replica || leaderState.pending.length === 0) return { state: host, effects: [] }
  const committableCalls = ({ calls, logged = calls }: VoltReplicaProgress): number =>
    commandLog === 'sync' ? logged : calls
  const others = getOtherVoltReplicaHosts(host, partition).map((node) => leaderState.progress[node])
  const committed = Math.min(
    committableCalls(getVoltReplicaProgress(host, partition)),
    ...others.map((progress) => (progress ? committableCalls(progress) : -1)),
  )
  const isCommitted = ({ number }: UnackedProcedureCall): boolean => number <= committed
  const done = leaderState.pending.filter(isCommitted)
  if (done.length === 0) return { state: host, effects: [] }
  const pending = leaderState.pending.filter((call) => !isCommitted(call))
  return {
    state: withLeaderState(host, partition, { ...leaderState, pending, committed }),
    effects: done.map((call) => respond(replica, call)),
  }
}

/** Builds the response to a call: the number of the item bought by an `order`, or the data read or written. */
function respond(replica: VoltPartitionReplica, { call, client, number }: UnackedProcedureCall): EngineEffect {
  const { id, procedure, key } = call
  if (procedure === 'read')
    return send(client, { type: 'response', id, outcome: 'ok', value: readValues(replica, key, number) })
  const row = findWrittenRow(replica, call)
  if (!row) return send(client, { type: 'response', id, outcome: 'failed' })
  const value = procedure === 'order' ? row.number : row.value
  return send(client, { type: 'response', id, outcome: 'ok', value })
}

/** Commits pending calls in every partition that this host leads, since a replica they awaited may be gone. */
export const commitCallsInLedPartitions = (update: VoltStateWithEffects, config: VoltConfig): VoltStateWithEffects =>
  update.state.isStopped
    ? update
    : Object.keys(update.state.leaderState).reduce<VoltStateWithEffects>(
        (all, partition) => applyVoltHostUpdates(all, (state) => commitCalls(state, Number(partition), config)),
        update,
      )

/** Resends calls that are unacknowledged after one heartbeat interval. */
export const resendUnackedProcedureCalls = (
  host: VoltHostState,
  { mono, config }: VoltEventOf<'heartbeatTimeout'>,
): readonly EngineEffect[] =>
  Object.entries(host.leaderState).flatMap(([name, { pending, progress }]) => {
    const partition = Number(name)
    return pending
      .filter(({ sentAt }) => mono - sentAt >= config.heartbeatMs * 1000)
      .flatMap(({ number, call }) =>
        sendToHosts(
          getOtherVoltReplicaHosts(host, partition).filter((node) => (progress[node]?.calls ?? -1) < number),
          { type: 'run', epoch: host.cluster.epoch, partition, number, call },
        ),
      )
  })

// Each replica executes the calls serially, without locks. A replica that is too far behind gets a state transfer.

const isFromLeader = ({ cluster }: VoltHostState, { from, message }: VoltEventOf<'run' | 'copy'>): boolean =>
  message.epoch === cluster.epoch && getDataPartitionHosts(cluster, message.partition)[0] === from

export function executeReplicatedCall(host: VoltHostState, event: VoltEventOf<'run'>): VoltHandlerResult {
  const { from, message } = event
  const { partition, number, call } = message
  const replica = host.replicas[partition]
  if (!replica || !isFromLeader(host, event) || number > replica.calls + 1) return {}
  if (number <= replica.calls) return { effects: acknowledge(host, partition, event.config) }
  const after = executeProcedureCall(replica, call, event)
  const { state, effects } = bufferForCommandLog(withReplica(host, partition, after), partition, call, event.config)
  const narration = note('runsToo', { leader: from, ...describeOutcome(after, call) })
  return { patch: state, effects: [narration, ...effects, ...acknowledge(state, partition, event.config)] }
}

/** Acknowledges to the partition leader. With a synchronous command log, sends nothing until the log is flushed. */
function acknowledge(host: VoltHostState, partition: number, { commandLog }: VoltConfig): readonly EngineEffect[] {
  const { epoch } = host.cluster
  const progress = getVoltReplicaProgress(host, partition)
  if (commandLog === 'sync' && progress.logged !== undefined) return []
  const [leader] = getDataPartitionHosts(host.cluster, partition)
  return leader === undefined ? [] : [send(leader, { type: 'ran', epoch, partition, ...progress })]
}

export function flushCommandLogOnTimer(
  host: VoltHostState,
  { config }: VoltEventOf<'flushTimeout'>,
): VoltHandlerResult {
  // Nothing is buffered if a snapshot or a state transfer has already saved the calls.
  const state = Object.keys(host.unlogged).length === 0 ? host : flushCommandLog(host, config)
  const acks = Object.keys(host.unlogged)
    .map(Number)
    .filter((partition) => config.commandLog === 'sync' && !isPartitionLeader(host, partition))
    .flatMap((partition) => acknowledge(state, partition, config))
  return toVoltHandlerResult(commitCallsInLedPartitions({ state, effects: acks }, config))
}

export function handleReplicaCallAck(host: VoltHostState, event: VoltEventOf<'ran'>): VoltHandlerResult {
  const { type: _, epoch, partition, ...progress } = event.message
  if (epoch !== host.cluster.epoch) return {}
  const update = handleVoltReplicaProgress(host, { ...event, partition, progress })
  if (update.state.isStopped) return toVoltHandlerResult(update)
  return toVoltHandlerResult(applyVoltHostUpdates(update, (state) => commitCalls(state, partition, event.config)))
}

interface ProgressReport extends Pick<VoltEventOf<'ran'>, 'from' | 'config'> {
  readonly partition: number
  readonly progress: VoltReplicaProgress
}

/** Records how far another replica has got. Sends it a full copy if it is too far behind to replay calls. */
export function handleVoltReplicaProgress(
  host: VoltHostState,
  { from, partition, progress, config }: ProgressReport,
): VoltStateWithEffects {
  const own = host.replicas[partition]
  const [leader] = getDataPartitionHosts(host.cluster, partition)
  const transfer = (copy: VoltPartitionReplica): readonly EngineEffect[] => [
    send(from, { type: 'copy', epoch: host.cluster.epoch, partition, copy }, estimateBytes(copy)),
  ]
  if (!isPartitionLeader(host, partition)) {
    const isBehind = from === leader && own !== undefined && progress.calls < own.calls
    return { state: host, effects: isBehind ? transfer(own) : [] }
  }
  const leaderState = getPartitionLeaderState(host, partition)
  const before = leaderState.progress[from]
  const latest = before && isLater(before, progress) ? before : progress
  const state = withLeaderState(host, partition, {
    ...leaderState,
    progress: { ...leaderState.progress, [from]: latest },
  })
  if (!own) return { state, effects: [] }
  if (config.rules['compare-writes'] && hasDiverged(own, leaderState.pending, progress)) return halt(state, from)
  return { state, effects: latest.calls < own.calls - leaderState.pending.length ? transfer(own) : [] }
}

const isLater = (a: VoltReplicaProgress, b: VoltReplicaProgress): boolean =>
  a.calls > b.calls || (a.calls === b.calls && (a.logged ?? a.calls) > (b.logged ?? b.calls))

const estimateBytes = ({ calls }: VoltPartitionReplica): number => 200 + 50 * calls

/** Returns whether another replica's hash differs from this one's after the same number of calls. */
function hasDiverged(
  own: VoltPartitionReplica,
  pending: readonly UnackedProcedureCall[],
  { calls, hash }: VoltReplicaProgress,
): boolean {
  const expected = getLeaderHashAfterCall(own, pending, calls)
  return expected !== undefined && expected !== hash
}

/** Returns the hash that a partition leader's data had after this many calls, if the leader still knows it. */
export const getLeaderHashAfterCall = (
  own: VoltPartitionReplica,
  pending: readonly UnackedProcedureCall[],
  calls: number,
): number | undefined => (calls === own.calls ? own.hash : pending.find(({ number }) => number === calls)?.hash)

function halt(host: VoltHostState, peer: NodeId): VoltStateWithEffects {
  const { epoch, hosts } = host.cluster
  const others = hosts.map(hostIdToNodeId).filter((node) => node !== host.self)
  return {
    state: { ...host, isStopped: true },
    effects: [note('parted', { peer }, 'surprising'), ...sendToHosts(others, { type: 'halt', epoch })],
  }
}

export const isCurrentEpoch = (
  { cluster }: VoltHostState,
  { message }: VoltEventOf<'halt' | 'gather' | 'goOn'>,
): boolean => message.epoch === cluster.epoch

export const noteHostToldToHalt = (_host: VoltHostState, { from }: VoltEventOf<'halt'>): VoltHandlerResult => ({
  effects: [note('isToldToStop', { from }, 'surprising')],
})

/** Replaces this host's copy of a partition with a newer one from another replica. */
export function installDataPartitionCopy(host: VoltHostState, event: VoltEventOf<'copy'>): VoltHandlerResult {
  const { from, message } = event
  const { epoch, partition, copy } = message
  const isCatchingUp =
    isPartitionLeader(host, partition) && epoch === host.cluster.epoch && !isVoltLeaderCaughtUp(host, partition)
  if ((!isCatchingUp && !isFromLeader(host, event)) || copy.calls <= getVoltReplicaProgress(host, partition).calls)
    return {}
  const { [partition]: _, ...unlogged } = host.unlogged
  const state = flushCommandLog(
    withReplica({ ...host, unlogged }, partition, reverseVoltFreeRowOrder(copy)),
    event.config,
  )
  return {
    patch: state,
    effects: [note('copies', { from }), ...(isCatchingUp ? [] : acknowledge(state, partition, event.config))],
  }
}

export const hasLostDataPartition = (host: VoltHostState): boolean =>
  host.cluster.catalog.homes.some(
    (_, partition) =>
      isPartitionLeader(host, partition) &&
      !host.replicas[partition] &&
      getOtherVoltReplicaHosts(host, partition).every(
        (node) => getPartitionLeaderState(host, partition).progress[node]?.calls === -1,
      ),
  )

export const noteDataPartitionLost = (): VoltHandlerResult => ({ effects: [note('stopsEmpty', {}, 'surprising')] })
