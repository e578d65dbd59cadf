import type { NodeRoleDisplay, NodeState } from '#engine/simulator/protocol.ts'
import type { Point } from '../layout/geometry.ts'

/** How a node stands out in a figure or a table. A paused node keeps the look of its role. */
export type NodeLook = 'plain' | 'leader' | 'holder' | 'candidate' | 'byzantine' | 'crashed'

interface LookDefinition {
  /** A protocol's own name for a role, such as "primary", takes precedence. */
  readonly word: string
  /** Shows the state without color. On a name, the cross is a line through the text. */
  readonly mark?: 'cross' | 'dashes'
  /** The node's line in a space-time diagram. */
  readonly lane: { readonly widthPx: number; readonly dash?: readonly number[] }
}

/** The word and the shapes of each state of a node, for every view and export. `node-colors.css` has the colors. */
export const nodeLooks: Readonly<Record<NodeLook | 'paused', LookDefinition>> = {
  plain: { word: '', lane: { widthPx: 2 } },
  leader: { word: 'leader', lane: { widthPx: 6 } },
  holder: { word: 'holder', lane: { widthPx: 8 } },
  candidate: { word: 'candidate', mark: 'dashes', lane: { widthPx: 4.5, dash: [6, 7] } },
  byzantine: { word: 'Byzantine', lane: { widthPx: 5 } },
  crashed: { word: 'crashed', mark: 'cross', lane: { widthPx: 1.5, dash: [2, 6] } },
  paused: { word: 'paused', lane: { widthPx: 2.5, dash: [1, 7] } },
}

interface NodeStatus {
  readonly up: NodeState['up']
  readonly kind?: NodeRoleDisplay['kind'] | undefined
  readonly isByzantine?: boolean | undefined
}

/** Returns the look of a node. A crashed node has no role, whatever its last state says. */
export function getNodeLook(node: NodeStatus | undefined): NodeLook {
  if (node?.up === 'down') return 'crashed'
  if (node?.isByzantine) return 'byzantine'
  const kind = node?.kind
  return kind === 'leader' || kind === 'holder' || kind === 'candidate' ? kind : 'plain'
}

/** Returns the word for a crashed or paused node, or an empty string for a running one. */
export const formatNodeStatus = (up: NodeState['up']): string =>
  up === 'up' ? '' : nodeLooks[up === 'down' ? 'crashed' : up].word

/**
 * Returns the four arms of a node's cross, as lines around (0, 0). They reach past the rim. They start `gap` from the
 * center on each axis, to leave room for text.
 */
export const getCrossArms = (radius: number, gap: number): Point[][] =>
  [-1, 1].flatMap((dx) =>
    [-1, 1].map((dy) => [gap, radius * 0.9].map((offset) => ({ x: dx * offset, y: dy * offset }))),
  )

/** Returns the SVG path of a node's cross. */
export function getCrossPath(center: Point, radius: number, gap = 0): string {
  const format = ({ x, y }: Point) => `${(center.x + x).toFixed(1)},${(center.y + y).toFixed(1)}`
  return getCrossArms(radius, gap)
    .map((arm) => `M${arm.map(format).join(' L')}`)
    .join(' ')
}
