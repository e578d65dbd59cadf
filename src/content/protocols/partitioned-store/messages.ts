import type { NodeId } from '../../../core/engine/protocol.ts'
import type { ClusterMembership, HostIncarnationId } from './membership-and-placement.ts'
import type { StoredProcedureCall, PartitionReplica } from './stored-procedures.ts'

export interface ReplicaProgress {
  /** The number of calls executed, or -1 if the host has no replica yet. */
  readonly calls: number
  readonly hash: number
  /** The number of calls in the command log. Omitted if all are logged or there is no log. */
  readonly logged?: number
}

/** A heartbeat with the sender's cluster, its proposed next membership (`next`) and its progress (`standings`). */
interface Heartbeat {
  readonly type: 'heartbeat'
  readonly cluster: ClusterMembership
  readonly next: readonly HostIncarnationId[] | null
  readonly standings: Readonly<Record<number, ReplicaProgress>>
}

interface PartitionMessage {
  readonly epoch: number
  readonly partition: number
}

/** A partition leader's instruction to the other replicas to execute a call. */
interface RunCall extends PartitionMessage {
  readonly type: 'run'
  readonly number: number
  readonly call: StoredProcedureCall
}

interface RunCallAck extends PartitionMessage, ReplicaProgress {
  readonly type: 'ran'
}

/** A copy of a whole partition, sent to a replica that is too far behind to catch up from the pending calls. */
interface StateTransfer extends PartitionMessage {
  readonly type: 'copy'
  readonly copy: PartitionReplica
}

export interface ClusterJoinRequest {
  readonly type: 'join'
  readonly host: HostIncarnationId
  /** A summary of the host's disk. Omitted if the disk is empty. */
  readonly saved?: { readonly epoch: number; readonly partitions: readonly number[] }
}

/** An instruction to stop the database because replicas have diverged. */
interface Halt {
  readonly type: 'halt'
  readonly epoch: number
}

/** An instruction to execute one fragment of a multi-partition call, then block until `goOn` arrives. */
interface RunFragment extends PartitionMessage {
  readonly type: 'stand'
  readonly call: StoredProcedureCall
}

interface FragmentDone extends PartitionMessage {
  readonly type: 'stands'
  readonly id: string
}

interface ReleasePartitions {
  readonly type: 'goOn'
  readonly epoch: number
  readonly id: string
  /** The client that the receiving host must respond to, if any. */
  readonly answers?: NodeId
}

/** A call that needs all partitions. `askedOf` is the host that received it and will respond to the client. */
export interface MultiPartitionRequest {
  readonly call: StoredProcedureCall
  readonly client: NodeId
  readonly askedOf: NodeId
}

/** A multi-partition call, forwarded to the coordinator (the leader of partition 0). */
interface ForwardToCoordinator extends MultiPartitionRequest {
  readonly type: 'gather'
  readonly epoch: number
}

export type PartitionedStoreMessage =
  | Heartbeat
  | RunCall
  | RunCallAck
  | StateTransfer
  | ClusterJoinRequest
  | Halt
  | ForwardToCoordinator
  | RunFragment
  | FragmentDone
  | ReleasePartitions
