import type { NodeId } from '../protocol.ts'

/** The value of `x` at the right edge of the graph, and of `y` at its bottom edge. */
export const MAX_NODE_COORDINATE = 1000

/** The position to which the user has moved a node, in whole numbers. It changes the picture, but never the run. */
export interface DraggedNodePosition {
  readonly id: NodeId
  readonly x: number
  readonly y: number
}
