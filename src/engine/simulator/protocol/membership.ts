import type { NodeId, Value } from './base-types.ts'

/** A script entry without its time. */
export type MembershipStep =
  | { readonly do: 'add'; readonly node: NodeId }
  | { readonly do: 'remove'; readonly node: NodeId }
  | { readonly do: 'op'; readonly node: NodeId; readonly op: string; readonly key?: string; readonly value?: Value }

/** A way to add a server to a running cluster or to remove one, with all the steps that the protocol needs. */
export interface MembershipChange {
  readonly kind: 'add' | 'remove'
  readonly server: NodeId
  readonly steps: readonly MembershipStep[]
}

/** The servers at one moment of a run. */
export interface Cluster {
  readonly servers: readonly NodeId[]
  readonly running: readonly NodeId[]
  /** An id that the run has never used. Unset if a new server would have no links. */
  readonly unusedId: NodeId | undefined
  readonly leader: NodeId | undefined
  /** Returns the servers that `server`, by default the leader, accepts as the argument of an operation. */
  readonly getCandidates: (op: string, server?: NodeId) => readonly NodeId[]
}

export interface MembershipOffer {
  readonly changes: readonly MembershipChange[]
  /** A sentence that says why a change that the user would expect is missing. */
  readonly obstacle?: string | undefined
}

/** How servers join and leave a running cluster. */
export interface MembershipSpec {
  /** Set if a started server is not a member until the others have accepted it. `isReplica` is false until then. */
  readonly joinsByConsensus?: true
  offer(cluster: Cluster): MembershipOffer
}
