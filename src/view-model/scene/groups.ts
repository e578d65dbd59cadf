import { curveCatmullRom, line } from 'd3-shape'
import type { NodeId } from '../../core/engine/protocol.ts'
import type { NodeGroup } from '../../core/engine/visuals.ts'
import { translate } from '../../lib/i18n.ts'
import { between, distance, type Point } from './layout/geometry.ts'
import type { Sizes } from './layout/sizes.ts'
import { inState } from './strings.ts'
import type { Places } from './link-geometry.ts'

/** What joins nodes that belong together. */
export interface TieLook extends Pick<NodeGroup, 'key' | 'as'> {
  readonly d: string
  readonly says: string
  /** Of a shared part one for each copy. */
  readonly dots: readonly (Point & { readonly isUp: boolean })[]
  /** No host that is up has it. */
  readonly isMissing: boolean
}

/** Between discs and the first lane, and between lanes, in lines of small type. */
const FIRST = 1.2
const STEP = 0.95

/** A chain runs through its nodes. Parts lie inside the circle of those that share them, side by side: no node has two in one lane. */
export function tiesIn(
  ties: readonly NodeGroup[],
  places: Places,
  { radius, small }: Sizes,
  isUp: (id: NodeId) => boolean,
): readonly TieLook[] {
  const taken = new Map<NodeId, Set<number>>()
  const sharers = new Set(ties.flatMap(({ as, nodeIds: ends }) => (as === 'part' ? ends : [])))
  const middle = middleOf([...sharers].flatMap((id) => places.get(id) ?? []))
  return ties.map(({ key, as, nodeIds: ends, description: says }): TieLook => {
    const there = ends.flatMap((id) => {
      const place = places.get(id)
      return place ? [{ id, place }] : []
    })
    if (as === 'chain') {
      const d = line<Point>(...axes)(there.map(({ place }) => place)) ?? ''
      return { key, as, d, says: translate(says), dots: [], isMissing: false }
    }
    const lane = laneOf(ends, taken)
    const dots = there.map(({ id, place }) => {
      const inwards = (radius + (FIRST + STEP * lane) * small) / Math.max(distance(place, middle), 1)
      return { ...between(place, middle, Math.min(0.9, inwards)), isUp: isUp(id) }
    })
    const isMissing = !dots.some((dot) => dot.isUp)
    const d = line<Point>(...axes).curve(curveCatmullRom)(dots) ?? ''
    return {
      key,
      as,
      d,
      says: isMissing ? inState.empty({ text: translate(says) }) : translate(says),
      dots,
      isMissing,
    }
  })
}

const axes = [({ x }: Point) => x, ({ y }: Point) => y] as const

const middleOf = (points: readonly Point[]): Point => ({
  x: points.reduce((sum, { x }) => sum + x, 0) / Math.max(1, points.length),
  y: points.reduce((sum, { y }) => sum + y, 0) / Math.max(1, points.length),
})

/** The first one that is free at all its ends. */
function laneOf(ends: readonly NodeId[], taken: Map<NodeId, Set<number>>): number {
  let lane = 0
  while (ends.some((id) => taken.get(id)?.has(lane))) lane++
  for (const id of ends) taken.set(id, (taken.get(id) ?? new Set()).add(lane))
  return lane
}
