import type { NodeId } from '../../../core/engine/protocol.ts'
import { bodyOf, edgesOf, RIM } from './node-extents.ts'
import { isWithin, overlap, type Point, type Rect } from './geometry.ts'
import type { Layout } from './layout.ts'
import { rectsOf } from './slots.ts'

/** At a node’s lower right, seen from its middle; its words beside it, away from the node. */
export interface DialPlace extends Point {
  readonly radius: number
  readonly towards: 'left' | 'right'
  /** Not where a neighbour stands in the way. */
  readonly hasWords: boolean
}

/** `rim`: from the node’s middle to its edge. `width`: of the words. `dials`: of whom one is shown. */
export function dialPlace(id: NodeId, rim: number, width: number, layout: Layout, dials: readonly NodeId[]): DialPlace {
  const { sizes, box, places, rooms } = layout
  const { small, unit } = sizes
  const radius = small * 0.75
  const reach = rim + radius + small * 0.4
  // What lies on the node begins right below it.
  const y = Math.min(reach * Math.SQRT1_2, rim + RIM * unit - radius)
  const x = Math.sqrt(reach ** 2 - y ** 2)
  const node = places.get(id) ?? { x: 0, y: 0 }
  const wordsOf = (of: Point, side: 1 | -1): Rect => {
    const [near, far] = [x + radius, x + radius + small * 0.4 + width].map((away) => of.x + side * away)
    const [left = 0, right = 0] = side > 0 ? [near, far] : [far, near]
    return { left, right, top: of.y + y - small / 2, bottom: of.y + y + small / 2 }
  }
  const isTurned = (of: Point): boolean => !isWithin(wordsOf(of, 1), edgesOf(box))
  const isLeft = isTurned(node)
  const others = [...places]
    .filter(([other]) => other !== id)
    .flatMap(([other, place]) => [
      bodyOf({ ...place, client: false }, sizes),
      ...rectsOf(rooms.get(other), sizes),
      // Who stands at the edge has no other side for them.
      ...(!isLeft && dials.includes(other) && isTurned(place) ? [wordsOf(place, -1)] : []),
    ])
  const own = wordsOf(node, isLeft ? -1 : 1)
  return {
    x: isLeft ? -x : x,
    y,
    radius,
    towards: isLeft ? 'left' : 'right',
    hasWords: !others.some((other) => overlap(own, other)),
  }
}
