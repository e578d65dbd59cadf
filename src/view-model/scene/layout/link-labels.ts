import type { LinkModel } from '../links.ts'
import { crossing } from './crack.ts'
import { between, distance, type Point } from './geometry.ts'
import { isClear, type Occupancy } from './occupancy.ts'
import type { Layout } from './layout.ts'
import { rectOfWords } from './slots.ts'
import { alone, type WordRoom } from './label-slots.ts'

type Link = Pick<LinkModel, 'state' | 'words'>

/** Of a letter, in its type. */
const LETTER = 0.55

/** A partition's scissors are at the crack; those of a one-way cut stand nearer to the sender that it stops. */
export function shareOfSign({ state }: Link, a: Point, b: Point, { faults, sizes }: Layout): number {
  if (state === 'severed') return crossing(a, b, faults) ?? 0.5
  const near = Math.min(0.4, (sizes.radius + 34 * sizes.unit) / Math.max(distance(a, b), 1))
  return state === 'cutA' ? near : state === 'cutB' ? 1 - near : 0.5
}

/** What was done to a link stands beside it, on the side where it reads best and lies on nothing. Undefined: the sign says it alone. */
export function roomForLinkWords(
  link: Link,
  a: Point,
  b: Point,
  layout: Layout,
  ink: readonly Occupancy[],
): WordRoom | undefined {
  if (link.words === '') return undefined
  const { box, sizes } = layout
  const { small, unit } = sizes
  const share = shareOfSign(link, a, b, layout)
  // Where what was blocked is marked, no words stand.
  const aside = link.state === 'whole' ? share : share > 0.5 ? share - 0.18 : share + 0.18
  const width = link.words.length * LETTER * small
  const isSteep = Math.abs(b.y - a.y) > Math.abs(b.x - a.x) * 0.6
  const at = (along: number, side: 1 | -1, away: number): WordRoom => {
    const { x, y } = between(a, b, along)
    return isSteep
      ? alone(x + side * 18 * unit, y, side > 0 ? 'start' : 'end', width)
      : alone(x, y + side * (small * 0.65 + 12 * unit + away * small), 'middle', width)
  }
  const sides = [1, -1] as const
  return [0, 1, 2]
    .flatMap((away) => [aside, share, 0.35, 0.65].flatMap((along) => sides.map((side) => at(along, side, away))))
    .find((room) => isClear(rectOfWords(room, sizes), ink, box))
}
