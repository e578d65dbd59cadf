import { hashId } from '../../../core/engine/random.ts'
import type { NodeId } from '../../../core/engine/protocol.ts'
import type { VoltDatabaseCatalog } from './membership-and-placement.ts'
import { executeProcedureCall } from './stored-procedures.ts'
import type { StoredProcedureCall, VoltPartitionReplica, VoltSafetyRulesConfig } from './stored-procedures.ts'

/**
 * A host's durable state: VoltDB's snapshots and command log. The log stores calls, not their results (Using VoltDB,
 * "Command Logging and Recovery").
 */
export interface VoltHostDisk {
  /** The epoch of the last cluster that the host belonged to. */
  readonly epoch: number
  readonly catalog: VoltDatabaseCatalog
  readonly saved: Readonly<Record<number, SavedPartition>>
}

/** A snapshot of a partition and the calls that follow it, with no gaps or duplicates. */
interface SavedPartition {
  readonly snapshot: VoltPartitionReplica
  readonly log: readonly StoredProcedureCall[]
}

export type ReplicasByPartition = Readonly<Record<number, VoltPartitionReplica>>
export type CallsAwaitingCommandLog = Readonly<Record<number, readonly StoredProcedureCall[]>>

export const snapshotDataPartitions = (replicas: ReplicasByPartition): VoltHostDisk['saved'] =>
  mapPartitions(replicas, (snapshot) => ({ snapshot, log: [] }))

/** Appends calls to each partition's command log. Takes a snapshot instead if the log would have a gap. */
export const appendToCommandLog = (
  saved: VoltHostDisk['saved'],
  replicas: ReplicasByPartition,
  unlogged: CallsAwaitingCommandLog,
): VoltHostDisk['saved'] =>
  mapPartitions(replicas, (replica, partition) => {
    const { snapshot, log } = saved[partition] ?? { snapshot: replica, log: [] }
    const calls = [...log, ...(unlogged[partition] ?? [])]
    return snapshot.calls + calls.length === replica.calls ? { snapshot, log: calls } : { snapshot: replica, log: [] }
  })

/** Replays each partition's log on its snapshot. Nondeterministic procedures may produce different values. */
export const replayCommandLog = (
  { saved }: VoltHostDisk,
  self: NodeId,
  config: VoltSafetyRulesConfig,
): ReplicasByPartition =>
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
