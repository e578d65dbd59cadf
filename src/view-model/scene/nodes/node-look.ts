import type { NodeRoleDisplay, NodeState } from '#core/engine/protocol.ts'
import type { Point } from '../layout/geometry.ts'

/** How a node stands out in a figure or a table. `ui/node-looks.css` defines each look. */
export type NodeLook = 'leader' | 'holder' | 'candidate' | 'crashed' | 'plain'

interface NodeStatus {
  readonly up: NodeState['up']
  readonly kind?: NodeRoleDisplay['kind'] | undefined
}

/** Returns the look of a node. A crashed node has no role, whatever its last state says. */
export function getNodeLook(node: NodeStatus | undefined): NodeLook {
  if (node?.up === 'down') return 'crashed'
  const kind = node?.kind
  return kind === 'leader' || kind === 'holder' || kind === 'candidate' ? kind : 'plain'
}

/**
 * Returns the SVG path of a crashed node's cross. Its arms reach past the rim. They start `gap` pixels from the center
 * on each axis, to leave room for text.
 */
export function crashCrossPath({ x, y }: Point, radius: number, gap = 0): string {
  const getPoint = (dx: number, dy: number, offset: number) =>
    `${(x + dx * offset).toFixed(1)},${(y + dy * offset).toFixed(1)}`
  const getArm = (dx: number, dy: number) => `M${getPoint(dx, dy, gap)} L${getPoint(dx, dy, radius * 0.9)}`
  return [-1, 1].flatMap((dx) => [getArm(dx, -1), getArm(dx, 1)]).join(' ')
}
