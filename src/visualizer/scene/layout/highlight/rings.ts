import type { NodeId } from '#engine/simulator/protocol.ts'
import { getMarkedNodes, type LabelLook, type Mark } from '../../highlight.ts'
import type { Circle } from '../geometry.ts'
import { getRingExtent } from '../nodes/extents.ts'
import type { PlacedNode } from '../nodes/reserved-space.ts'
import type { StageElementSizes } from '../stage-sizes.ts'
import { LOSS_LOOKS } from './plate-texts.ts'

/** The thick outline of a marked node. `radius` reaches to its outer edge. */
export interface NodeRing extends PlacedNode, Circle {
  readonly key: string
  readonly look: LabelLook
}

export function layOutRings(
  marks: readonly Mark[],
  nodes: readonly (PlacedNode & Circle)[],
  sizes: StageElementSizes,
): readonly NodeRing[] {
  return nodes.flatMap((node) => {
    const look = findRingLook(node.id, marks)
    return look ? { ...node, key: node.id, look, radius: node.radius + getRingExtent(sizes) } : []
  })
}

function findRingLook(id: NodeId, marks: readonly Mark[]): LabelLook | undefined {
  const own = marks.filter((mark) => getMarkedNodes(mark).includes(id))

  const label = own.find((mark) => mark.is === 'label')
  if (label) return label.look

  const loss = own.find((mark) => mark.is === 'loss')
  if (loss) return LOSS_LOOKS[loss.status]

  return own.some((mark) => mark.is === 'conflict') ? 'wrong' : undefined
}
