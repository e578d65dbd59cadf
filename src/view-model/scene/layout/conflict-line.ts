import type { NodeId } from '../../../core/engine/protocol.ts'
import { between, distance, rectAround, type Point, type Rect } from './geometry.ts'
import { discAt, isClear, liesOn, middleOf, type Occupancy } from './occupancy.ts'
import type { Layout } from './layout.ts'

/** The red thread between two facts that cannot both be true. */
export interface ThreadWay {
  /** A quadratic curve. */
  readonly curve: readonly [from: Point, by: Point, to: Point]
  /** Of the octagon on it; undefined: it would hide something wherever it stood. */
  readonly seal: Point | undefined
}

/** Half of the octagon. */
const SEAL = 16

/** How far it may swing out, as shares of its length: a little, since a link may lie between the two. */
const BOWS = [0.1, -0.1, 0.2, -0.2, 0.32, -0.32, 0.5, -0.5, 0.9, -0.9]
const SAMPLES = Array.from({ length: 19 }, (_, i) => (i + 1) / 20)
/** Where along it the octagon is liked best. */
const SEATS = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82]
/** In samples that pass under words, which stay readable: a node that it seems to join, a bow of its whole length, no place for the octagon. */
const COST = { node: 4, bow: 14, unsealed: 8 }

/** From what a client was told to the write that a server has let go of, where these are on the stage; else from node to node. */
export function threadBetween(
  ends: readonly [NodeId, NodeId],
  ink: readonly Occupancy[],
  { box, sizes, places }: Pick<Layout, 'box' | 'sizes' | 'places'>,
): ThreadWay | undefined {
  const isOfLoss = ink.some(({ is, of }) => is === 'receipt' && of === ends[0])
  const [from, to] = ends.map((id) => {
    const own = ink.filter(({ of }) => of === id)
    const fact = isOfLoss ? own.findLast(({ is }) => is === 'receipt' || is === 'lost') : undefined
    const place = places.get(id)
    return fact ?? own.find(({ is }) => is === 'disc' || is === 'client') ?? (place && discAt(place, sizes.radius))
  })
  if (!from || !to) return undefined
  const [a, b] = [middleOf(from), middleOf(to)]
  const others = ink.filter((each) => each !== from && each !== to)
  let best: { readonly way: ThreadWay; readonly cost: number } | undefined
  for (const bow of BOWS) {
    let cost = Math.abs(bow) * COST.bow
    if (best && best.cost <= cost) break
    const by = { x: (a.x + b.x) / 2 - (b.y - a.y) * bow, y: (a.y + b.y) / 2 + (b.x - a.x) * bow }
    const curve = [edgeOf(from, by), by, edgeOf(to, by)] as const
    const at = (share: number) => between(between(curve[0], by, share), between(by, curve[2], share), share)
    for (const point of SAMPLES.map((share) => rectAround(at(share), 3, 3))) {
      const under = others.find((each) => liesOn(point, each))
      if (under?.is === 'disc' || under?.is === 'client' || !isClear(point, [], box)) cost += COST.node
      else if (under) cost++
    }
    const seal = SEATS.map(at).find((place) => isClear(sealAt(place), ink, box))
    if (!seal) cost += COST.unsealed
    if (!best || cost < best.cost) best = { way: { curve, seal }, cost }
  }
  return best?.way
}

export const sealAt = (place: Point): Rect => rectAround(place, SEAL, SEAL)

/** Where the line from its middle to a point leaves it. */
function edgeOf(ink: Occupancy, towards: Point): Point {
  const middle = middleOf(ink)
  const [wide, high] = [(ink.right - ink.left) / 2, (ink.bottom - ink.top) / 2]
  const share =
    ink.is === 'disc'
      ? wide / distance(middle, towards)
      : Math.min(wide / Math.abs(towards.x - middle.x), high / Math.abs(towards.y - middle.y))
  return between(middle, towards, Math.min(1, share))
}
