/**
 * A grouping of calls into clusters. A cluster is a write, the appends that extend its value, and the reads of those
 * values. In a linearization, the calls of a cluster are adjacent and sorted by their rank, a number that the reads
 * determine. Calls of equal rank follow real-time order. The arrays are indexed by call.
 */
export interface ClusterAssignment {
  readonly starts: Float64Array
  /** The end position of each call, or `Infinity` if the call is pending. */
  readonly ends: Float64Array
  /** For each call, the id of the write group ("cluster") that it belongs to, or a negative `*_CLUSTER` value. */
  readonly clusters: Int32Array
  readonly clusterCount: number
  readonly ranks: Int32Array
  /** The `CALL_KIND_*` of each call: an update, a read of the whole value, or a read of the last element. */
  readonly kinds: Uint8Array
  /** For each call, 1 if it repeats an earlier update and so may be linearized later, otherwise 0. */
  readonly isRedundant?: Uint8Array
  /** Returns the lowest and highest rank that a read can have if it proves that rank `lower` precedes `higher`. */
  witnessRanks(lower: number, higher: number): readonly [min: number, max: number]
  /** Returns the updates that must accompany `call` in a counterexample: its duplicates, or updates it depends on. */
  supportingCalls(call: number): readonly number[]
}

export const CALL_KIND_UPDATE = 0
export const CALL_KIND_READ_ALL = 1
export const CALL_KIND_READ_LAST = 2

/** Marks a call that belongs to no write's group, because it can be left out of the linearization. */
export const OMITTABLE_CLUSTER = -1
/** Marks a completed read that belongs to no write's group, because it matches any value. */
export const ANY_VALUE_CLUSTER = -2

/** Calls that cannot be linearized together, and the history position by which that is certain. */
export interface NonLinearizableCalls {
  readonly calls: readonly number[]
  readonly knownAt: number
}
