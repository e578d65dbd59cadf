import type { End } from './undelivered-markers.ts'
import { between, distance, overlap, rectAround, type Point, type Rect } from './layout/geometry.ts'
import { discAt, isClear, type Occupancy, type Measure } from './layout/occupancy.ts'
import type { Layout } from './layout/layout.ts'
import { isPhone, type Sizes } from './layout/sizes.ts'
import type { ScenePacket } from './scene.ts'

/** What moves yields to what stands: where the words of messages go, and the signs of those that did not arrive. */

type Ground = Pick<Layout, 'box' | 'sizes'>

export interface Labelled extends ScenePacket {
  /** Empty: it is a dot without a word. */
  readonly text: string
  /** From a dot to the middle of its word; undefined: it is a pill with the word in it. */
  readonly beside: Point | undefined
  /** Half of its width and height. */
  readonly half: Point
  /** It is a dot that passes below the words of another message. */
  readonly isUnder?: boolean
}

/** Of whose reign a message is. */
const REIGN = /, (?:term|epoch) \d+\??$/

/** `Append x = 7, term 4` says enough as `Append x = 7`. */
export const withoutReign = (text: string): string => text.replace(REIGN, '')

/** A message with its words is as wide as so many lines are high. */
const WORDS = 9
const LEAST_SPEAKING = 3
/** No stage has room for more letters on a message; the panel has. */
const LONGEST = 60

/**
 * A message is a pill around its words where that lies on nothing, else a dot with its words beside it, else a dot. Of those that decide
 * something only a few speak, on a phone one. `isResting`: in motion a pill that passes something is a dot meanwhile, since words that hop
 * cannot be read.
 */
export function labelled(
  packets: readonly ScenePacket[],
  standing: readonly Occupancy[],
  { box, sizes }: Ground,
  measure: Measure,
  isResting: boolean,
): readonly Labelled[] {
  const { pill, small, unit } = sizes
  const ink = [...standing]
  let turns = isPhone(box) ? 1 : Math.max(LEAST_SPEAKING, Math.floor(box.width / (WORDS * pill)))
  const isUnderWords = (dot: Rect) => ink.slice(standing.length).some((words) => overlap(dot, words))
  const label = (packet: ScenePacket): Labelled => {
    const { look, way } = packet
    const dot = dotOf(look.routine, sizes)
    const mute = { ...packet, text: '', beside: NOWHERE, half: { x: dot, y: dot } }
    // On a ring it is seen only when the message is pointed at.
    if (sizes.crowded) return { ...mute, text: look.text.slice(0, LONGEST), beside: { x: 0, y: -dot - small } }
    if (look.isRepeated || (look.routine ? !isResting || isPhone(box) : turns === 0)) return mute
    const texts = [...new Set([look.text, withoutReign(look.text)])].filter(({ length }) => length <= LONGEST)
    const speak = (found: Pick<Labelled, 'text' | 'beside' | 'half'>, ...rects: readonly Rect[]): Labelled => {
      ink.push(...rects)
      if (!look.routine) turns--
      return { ...packet, ...found }
    }
    const pills = (look.routine ? [] : texts).map((text) => ({
      text,
      beside: undefined,
      half: { x: measure(text, pill) / 2 + 13 * unit, y: pill * 0.95 },
    }))
    const pillAt = (place: Point, around: readonly Occupancy[]) =>
      pills.find(({ half }) => isClear(rectAround(place, half.x - 1, half.y - 1), around, box))
    // It says the same all the way.
    const usual = pillAt(between(way.start, way.end, 0.5), standing)
    const here = pillAt(packet, ink)
    if (here && (isResting || here.text === (usual ?? here).text))
      return speak(here, rectAround(packet, here.half.x, here.half.y))
    const body = rectAround(packet, dot, dot)
    if ((usual && !isResting) || isUnderWords(body)) return mute
    for (const text of texts) {
      const word = wordBeside(packet, dot, text, ink, { box, sizes }, measure)
      if (word) return speak({ text, beside: word.away, half: mute.half }, word.rect, body)
    }
    return mute
  }
  const first = packets.map((packet) => (packet.look.routine ? undefined : label(packet)))
  const all = packets.map((packet, i) => first[i] ?? label(packet))
  return all.map((each) =>
    each.text === '' && isUnderWords(rectAround(each, each.half.x, each.half.y)) ? { ...each, isUnder: true } : each,
  )
}

const NOWHERE: Point = { x: 0, y: 0 }

const dotOf = (isRoutine: boolean, { unit }: Sizes): number => Math.max(5.5 * unit, 4) + (isRoutine ? 0 : 2)

/** In lengths of half the word and what it stands beside: above, below, right, left, and the corners. */
const AROUND = [
  [0, -1],
  [0, 1],
  [1, 0],
  [-1, 0],
  [0.8, -1],
  [-0.8, -1],
  [0.8, 1],
  [-0.8, 1],
] as const

function wordBeside(
  place: Point,
  radius: number,
  text: string,
  ink: readonly Occupancy[],
  { box, sizes: { small } }: Ground,
  measure: Measure,
  ways: readonly (readonly [number, number])[] = AROUND,
): { readonly away: Point; readonly rect: Rect } | undefined {
  const half = { x: measure(text, small) / 2 + 2, y: small * 0.6 }
  for (const [right, down] of ways) {
    const away = { x: right * (half.x + radius + 3), y: down * (half.y + radius + 3) }
    const rect = rectAround({ x: place.x + away.x, y: place.y + away.y }, half.x, half.y)
    if (isClear(rect, ink, box)) return { away, rect }
  }
  return undefined
}

export interface Signed extends End {
  /** From the sign to the middle of its word. */
  readonly beside: Point
}

export const signScale = ({ unit }: Sizes): number => Math.max(unit, 0.8)
const SIGN = 14
/** From where a message ended back to where it came from. */
const BACK = [0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8]

/**
 * Each sign where its message ended, or as near to that as it hides nothing, with its word where there is room. Signs may lie on
 * each other; one that finds no place is left out, and the timeline still has it. Returns them, and the stage with them on it.
 */
export function signed(
  ends: readonly End[],
  standing: readonly Occupancy[],
  ground: Ground,
  measure: Measure,
): { readonly ends: readonly Signed[]; readonly ink: readonly Occupancy[] } {
  if (ends.length === 0) return { ends: [], ink: standing }
  const { box, sizes } = ground
  const radius = SIGN * signScale(sizes)
  const written = standing.filter(({ is }) => is !== 'disc')
  const placed = ends.flatMap((end) => {
    // It may touch a disc, at whose door it stands.
    const isFree = (place: Point) =>
      isClear(rectAround(place, radius, radius), written, box) &&
      isClear(rectAround(place, radius * 0.6, radius * 0.6), standing, box)
    if (isFree(end)) return [end]
    const back = BACK.map((share) => between(end, end.from, share))
    const around = [1, 2, 3, 4].flatMap((steps) =>
      AROUND.map(([right, down]) => ({
        x: end.x + right * steps * radius,
        y: end.y + down * steps * radius,
      })),
    )
    const place = [...back, ...around].toSorted((a, b) => distance(a, end) - distance(b, end)).find(isFree)
    return place ? [{ ...end, ...place }] : []
  })
  const ink = [...standing, ...placed.map((end) => discAt(end, radius))]
  const worded = placed.map((end): Signed => {
    const side = end.side === 'left' ? -1 : 1
    const ways = [[side, 0], [-side, 0], ...AROUND] as const
    // On a phone and on a ring the signs alone must do.
    const word = !isPhone(box) && !sizes.crowded && wordBeside(end, radius, end.text, ink, ground, measure, ways)
    if (!word) return { ...end, text: '', beside: NOWHERE }
    ink.push(word.rect)
    return { ...end, beside: word.away }
  })
  return { ends: worded, ink }
}
