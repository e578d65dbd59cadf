import { hashId } from '../../../core/engine/random.ts'
import type { NodeId } from '../../../core/engine/protocol.ts'
import type { DatabaseCatalog } from './cluster.ts'
import { executeProcedureCall } from './table.ts'
import type { ProcedureCall, PartitionReplica, SafetyRulesConfig } from './table.ts'

/**
 * A host's durable state: VoltDB's snapshots and command log. The log stores calls, not their results (Using VoltDB,
 * "Command Logging and Recovery").
 */
export interface HostDisk {
  /** The epoch of the last cluster that the host belonged to. */
  readonly epoch: number
  readonly catalog: DatabaseCatalog
  readonly saved: Readonly<Record<number, SavedPartition>>
}

/** A snapshot of a partition and the calls that follow it, with no gaps or duplicates. */
interface SavedPartition {
  readonly snapshot: PartitionReplica
  readonly log: readonly ProcedureCall[]
}

export type ReplicasByPartition = Readonly<Record<number, PartitionReplica>>
export type UnloggedCalls = Readonly<Record<number, readonly ProcedureCall[]>>

export const takeSnapshots = (replicas: ReplicasByPartition): HostDisk['saved'] =>
  mapPartitions(replicas, (snapshot) => ({ snapshot, log: [] }))

/** Appends the unlogged calls. A replica that the log cannot reproduce (after a state transfer) is snapshotted. */
export const appendToCommandLog = (
  saved: HostDisk['saved'],
  replicas: ReplicasByPartition,
  unlogged: UnloggedCalls,
): HostDisk['saved'] =>
  mapPartitions(replicas, (replica, partition) => {
    const { snapshot, log } = saved[partition] ?? { snapshot: replica, log: [] }
    const calls = [...log, ...(unlogged[partition] ?? [])]
    return snapshot.calls + calls.length === replica.calls ? { snapshot, log: calls } : { snapshot: replica, log: [] }
  })

/** Replays each partition's log on its snapshot. Nondeterministic procedures may produce different values. */
export const replayCommandLog = ({ saved }: HostDisk, self: NodeId, config: SafetyRulesConfig): ReplicasByPartition =>
  mapPartitions(saved, ({ snapshot, log }) =>
    log.reduce((replica, call) => {
      const random = () => (hashId(`${self} ${call.id}`) >>> 0) / 4_294_967_296
      return executeProcedureCall(replica, call, { wall: call.acceptedAt, random, config })
    }, snapshot),
  )

const mapPartitions = <From, To>(
  record: Readonly<Record<number, From>>,
  transform: (value: From, partition: number) => To,
): Readonly<Record<number, To>> =>
  Object.fromEntries(
    Object.entries(record).map(([partition, value]) => [partition, transform(value, Number(partition))]),
  )
