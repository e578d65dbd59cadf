import type { NodeId } from '../../protocol.ts'
import type { Headline } from './headline.ts'

/** An identifier ring. Positions are in turns, clockwise from the top, from 0 to 1. */
export interface RingData {
  readonly headline: Headline
  /** The nodes that are on the ring. If there are none, the graph is drawn beside the ring. */
  readonly nodes: readonly RingToken[]
  /** The further positions of these nodes. */
  readonly tokens?: readonly RingToken[]
  /** The nodes that can own arcs and keys. Each gets a color by its index. */
  readonly owners?: readonly RingOwner[]
  readonly arcs?: readonly RingArc[]
  readonly keys?: readonly RingKey[]
  /** The key that is being looked up, and the arc of the node that is responsible for it. */
  readonly target?: RingTarget | undefined
  /** If defined, the inside of the ring is kept free for them. */
  readonly arrows?: readonly RingArrow[]
}

interface RingToken {
  readonly node: NodeId
  readonly at: number
}

interface RingOwner {
  readonly node: NodeId
  readonly name: string
  readonly isCrashed: boolean
}

export interface RingArc {
  readonly from: number
  readonly to: number
  readonly owner: NodeId
  /** The owner before the last change. */
  readonly previousOwner: NodeId
}

export interface RingKey {
  readonly name: string
  readonly at: number
  readonly owner: NodeId
  /** A key is `moving` until its owner has it. It has `moved` if it had another owner before the last change. */
  readonly status: 'stays' | 'moving' | 'moved'
}

export interface RingTarget {
  readonly name: string
  readonly at: number
  readonly arc: readonly [from: number, to: number] | undefined
}

export interface RingArrow {
  readonly from: NodeId
  readonly to: NodeId
  readonly label: string
  /** A `hop` of a lookup, a `finger` that a lookup could take, or a pointer to a neighbor on the ring. */
  readonly as: 'hop' | 'finger' | 'successor' | 'predecessor'
  /** True for a hop that has not arrived, or a pointer that is not right yet. */
  readonly isPending?: boolean
}
