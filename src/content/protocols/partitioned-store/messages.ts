import type { NodeId } from '../../../core/engine/protocol.ts'
import type { VoltMembership, HostIncarnationId } from './membership-and-placement.ts'
import type { StoredProcedureCall, VoltPartitionReplica } from './stored-procedures.ts'

export interface VoltReplicaProgress {
  /** The number of stored procedure calls that the replica has executed, or -1 if it has no data yet. */
  readonly calls: number
  readonly hash: number
  /** The number of calls in the command log. Omitted if all are logged or there is no log. */
  readonly logged?: number
}

export interface ClusterJoinRequest {
  readonly type: 'join'
  readonly host: HostIncarnationId
  /** A summary of the host's disk. Omitted if the disk is empty. */
  readonly saved?: { readonly epoch: number; readonly partitions: readonly number[] }
}

/** A call that needs all partitions. `askedOf` is the host that received it and will respond to the client. */
export interface MultiPartitionRequest {
  readonly call: StoredProcedureCall
  readonly client: NodeId
  readonly askedOf: NodeId
}

/** A heartbeat with the sender's cluster, its proposed next membership (`next`) and its progress (`standings`). */
interface Heartbeat {
  readonly type: 'heartbeat'
  readonly cluster: VoltMembership
  readonly next: readonly HostIncarnationId[] | null
  readonly standings: Readonly<Record<number, VoltReplicaProgress>>
}

/** A message about one partition, without its `epoch` and `partition` fields. */
type PartitionMessage =
  /** A partition leader's instruction to the other replicas to execute a call. */
  | { readonly type: 'run'; readonly number: number; readonly call: StoredProcedureCall }
  /** A replica's acknowledgement that it has executed a call. */
  | (VoltReplicaProgress & { readonly type: 'ran' })
  /** A copy of the whole partition, sent to a replica that is too far behind to catch up from the pending calls. */
  | { readonly type: 'copy'; readonly copy: VoltPartitionReplica }
  /** Tells a partition to run its part of a multi-partition call, then to wait until it is released. */
  | { readonly type: 'stand'; readonly call: StoredProcedureCall }
  /** Reports that a partition has run its part of a multi-partition call and is waiting to be released. */
  | { readonly type: 'stands'; readonly id: string }

export type PartitionedStoreMessage =
  | Heartbeat
  | ClusterJoinRequest
  | (PartitionMessage & { readonly epoch: number; readonly partition: number })
  /** An instruction to stop the database because replicas have diverged. */
  | { readonly type: 'halt'; readonly epoch: number }
  /** A multi-partition call, forwarded to the coordinator (the leader of partition 0). */
  | (MultiPartitionRequest & { readonly type: 'gather'; readonly epoch: number })
  /** Releases the partitions after multi-partition call `id`. `answers` names a client to respond to, if any. */
  | { readonly type: 'goOn'; readonly epoch: number; readonly id: string; readonly answers?: NodeId }
