import type { NodeId } from '../../../core/engine/protocol.ts'
import type { PartitionPath } from '../../../core/engine/interventions.ts'
import { depthOf, toothAt } from './crack.ts'
import { RIM } from './node-extents.ts'
import type { Point } from './geometry.ts'
import type { Standing } from './slots.ts'
import type { Box, Sizes } from './sizes.ts'
import { BEYOND, type PartitionLayout } from './partition.ts'

/**
 * A line that somebody has drawn, from edge to edge of the stage: for each place along it (`way`, downwards or to the right) one place
 * across. It goes on straight from where it began and ended.
 */
interface Track {
  readonly isUpright: boolean
  readonly across: (way: number) => number
}

/** Points that it is kept as: more than that are the hand's trembling. */
const POINTS = 7

/** What is kept of a stroke, given in the stage's pixels. */
export function drawnOf(stroke: readonly Point[], box: Box): PartitionPath {
  const { isUpright, across } = trackOf(stroke, box)
  const length = isUpright ? box.height : box.width
  const breadth = isUpright ? box.width : box.height
  return Array.from({ length: POINTS }, (_, i): PartitionPath[number] => {
    const way = (length * i) / (POINTS - 1)
    const shares = [hundredths(across(way) / breadth), hundredths(way / length)] as const
    return isUpright ? [shares[0], shares[1]] : [shares[1], shares[0]]
  })
}

const hundredths = (share: number): number => Math.round(Math.min(1, Math.max(0, share)) * 100)

const pointsOf = (along: PartitionPath, { width, height }: Box): readonly Point[] =>
  along.map(([x, y]) => ({ x: (x / 100) * width, y: (y / 100) * height }))

function trackOf(points: readonly Point[], { width, height }: Box): Track {
  const [first = { x: 0, y: 0 }, last = first] = [points[0], points.at(-1)]
  const isUpright = Math.abs(last.y - first.y) * width >= Math.abs(last.x - first.x) * height
  const turned = points.map(({ x, y }) => (isUpright ? { way: y, out: x } : { way: x, out: y }))
  const steps = turned.toSorted((a, b) => a.way - b.way)
  return {
    isUpright,
    across(way) {
      const next = steps.findIndex((step) => step.way >= way)
      const [before, after] = [steps[next - 1], steps[next] ?? steps.at(-1)]
      if (!after) return 0
      if (!before || after.way === before.way) return after.out
      return before.out + ((after.out - before.out) * (way - before.way)) / (after.way - before.way)
    },
  }
}

/** Who stands on which side of it: on the left or above, and on the other. */
export function sidesOf(
  along: PartitionPath,
  places: Iterable<readonly [NodeId, Point]>,
  box: Box,
): readonly [readonly NodeId[], readonly NodeId[]] {
  const { isUpright, across } = trackOf(pointsOf(along, box), box)
  const sides: [NodeId[], NodeId[]] = [[], []]
  for (const [id, { x, y }] of places) sides[(isUpright ? x < across(y) : y < across(x)) ? 0 : 1].push(id)
  return sides
}

/** The crack as it was drawn; undefined where it does not part these sides, as on a stage on which nodes stand elsewhere. */
export function drawnSplit(
  along: PartitionPath,
  nodes: readonly Standing[],
  sides: readonly (readonly NodeId[])[],
  box: Box,
  sizes: Sizes,
): PartitionLayout | undefined {
  const [before, after] = sidesOf(
    along,
    nodes.map((node) => [node.id, node]),
    box,
  )
  const order = [sideWith(before, sides), sideWith(after, sides)]
  if (sides.length !== 2 || order.includes(undefined) || order[0] === order[1]) return undefined
  const { isUpright, across } = trackOf(pointsOf(along, box), box)
  const { unit } = sizes
  const tooth = Math.max(38 * unit, 24)
  const deepest = depthOf(unit) * 0.75
  // Drawn over a server it passes beside it.
  const beside = (way: number): number =>
    nodes.reduce((out, { id, client, x, y }) => {
      const [at, from] = isUpright ? [x, y] : [y, x]
      const reach = (client ? sizes.client : sizes.radius) + deepest + RIM * unit
      const half = Math.sqrt(Math.max(0, reach ** 2 - (way - from) ** 2))
      return half === 0 ? out : before.includes(id) ? Math.max(out, at + half) : Math.min(out, at - half)
    }, across(way))
  const [from, to] = isUpright ? [0, box.height] : [-BEYOND, box.width + BEYOND]
  const crack: Point[] = []
  for (let i = Math.floor(from / tooth) - 1; i * tooth <= to + tooth; i++) {
    const [way, out] = [i * tooth, beside(i * tooth) + toothAt(i) * deepest]
    crack.push(isUpright ? { x: out, y: way } : { x: way, y: out })
  }
  const [first, last] = [crack[0], crack.at(-1)]
  if (!first || !last) return undefined
  const corner = ({ x, y }: Point, edge: number): Point => (isUpright ? { x: edge, y } : { x, y: edge })
  const far = (isUpright ? box.width : box.height) + BEYOND
  return {
    grounds: [-BEYOND, far].map((edge, i) => ({
      side: order[i],
      outline: [...crack, corner(last, edge), corner(first, edge)],
    })),
    cracks: [crack],
  }
}

/** The one side on which all of these are that are on any; undefined where there are several, or none. */
function sideWith(ids: readonly NodeId[], sides: readonly (readonly NodeId[])[]): number | undefined {
  const found = sides.flatMap((side, i) => (side.some((id) => ids.includes(id)) ? [i] : []))
  return found.length === 1 ? found[0] : undefined
}
