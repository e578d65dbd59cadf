import type { NodeId } from '../../protocol.ts'

/** The beliefs of each member of a group about every other member, and the messages of one probe. */
export interface MatrixData {
  readonly description: string
  /** The members that the observers may know. */
  readonly members: readonly { readonly id: NodeId; readonly name: string }[]
  readonly rows: readonly MatrixRow[]
  readonly probe: Probe | undefined
}

export interface MatrixRow {
  readonly observer: NodeId
  readonly name: string
  /** Returns the observer's belief about a member. Undefined if the observer has crashed. */
  readonly getBelief: ((member: NodeId) => Belief | undefined) | undefined
}

export interface Belief {
  readonly is: 'alive' | 'suspect' | 'dead'
  /** The member's incarnation number. */
  readonly life: number
}

export interface Probe {
  readonly title: string
  readonly hops: readonly ProbeHop[]
}

export interface ProbeHop {
  readonly from: NodeId
  readonly to: NodeId
  readonly kind: 'ping' | 'ping-req' | 'ack'
  readonly hasArrived: boolean
  readonly isLost: boolean
}
