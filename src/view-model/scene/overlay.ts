import type { KeyFigure, Collection, ItemState, Item, Visual } from '../../core/engine/visuals.ts'
import { translate } from '../../lib/i18n.ts'
import type { Rect } from './layout/geometry.ts'
import { isUpright, type Box, type Sizes } from './layout/sizes.ts'
import { inState } from './strings.ts'
import { bundlesOf, type Bundle } from './node-storage.ts'
import { arc } from 'd3-shape'
import { LINE } from './layout/label-slots.ts'

/** Where a protocol has places that lie on no node, nodes leave them this share of the stage. */
const SHARE = 0.46
/** Less where it stands below them. */
const SHARE_BELOW = 0.41

/** What is left to the nodes, and what to the picture. */
export const halves = (box: Box): { readonly nodes: Box; readonly picture: Rect } => {
  const whole = { left: EDGE, right: box.width - EDGE, top: EDGE, bottom: box.height - EDGE }
  if (isUpright(box)) {
    const nodes = { ...box, height: box.height * (1 - SHARE_BELOW) }
    return { nodes, picture: { ...whole, top: nodes.height + EDGE } }
  }
  const nodes = { ...box, width: box.width * (1 - SHARE) }
  return { nodes, picture: { ...whole, left: nodes.width + 2 * EDGE } }
}

const EDGE = 10

/** On a phone second names are left out, and what is told below. */
const isNarrow = ({ left, right }: Rect, { small }: Sizes): boolean => right - left < small * 18

/** Words around a point, in as many lines as `width` asks for. */
export interface Words {
  readonly text: string
  readonly x: number
  /** The middle of the first line. */
  readonly y: number
  readonly anchor: 'start' | 'middle' | 'end'
  readonly size: number
  readonly width: number
  readonly as: 'figure' | 'says' | 'name'
}

/** A thing with a shape of its own, seen from the middle of its place. */
interface Shape {
  readonly d: string
  readonly state: ItemState
  readonly text: string
  /** Where that is written; undefined: there is no room. */
  readonly at: readonly [number, number] | undefined
}

/** A place that lies on no node. */
export interface Lying {
  readonly key: string
  /** The whole of it, in words. */
  readonly says: string
  readonly x: number
  readonly y: number
  readonly shapes: readonly Shape[]
  /** Things side by side, line by line. */
  readonly lines: readonly (readonly Bundle[])[]
  readonly words: readonly Words[]
}

export interface PictureLook {
  /** The figure, in words. */
  readonly says: string
  readonly words: readonly Words[]
  readonly places: readonly Lying[]
}

const lying = (place: Collection, x: number, y: number): Lying => ({
  key: place.key,
  says: saidOf(place),
  x,
  y,
  shapes: [],
  lines: [],
  words: [],
})

/** What is the same is said once. */
const saidOf = ({ name, text, items: things }: Collection): string => {
  const said = things.map((thing) => inState[thing.state ?? 'plain']({ text: translate(thing.text) }))
  return [translate(name), [...new Set(said)].join('; '), translate(text ?? '')]
    .filter((part) => part !== '')
    .join(': ')
}

const figured = (
  { text, description: says }: KeyFigure,
  place: Pick<Words, 'x' | 'y' | 'width'>,
  anchor: Words['anchor'],
  { small }: Sizes,
): readonly Words[] => [
  { ...place, anchor, text: translate(text), size: small * 2, as: 'figure' },
  { ...place, y: place.y + small * 1.9, anchor, text: translate(says), size: small, as: 'says' },
]

const MANY = 20
/** In pixels: among many, what would have to be drawn fifty times as long as it is would only look like more than it is. */
const LEAST = 0.02

/** Tracks under each other, on one scale, under the figure. */
function tracked(
  tracks: readonly Collection[],
  figure: KeyFigure | undefined,
  area: Rect,
  sizes: Sizes,
): Omit<PictureLook, 'says'> {
  const { left, right, top, bottom } = area
  const { small } = sizes
  const textOf = ({ text }: Collection): string => (isNarrow(area, sizes) ? '' : translate(text ?? ''))
  const head = figure ? small * 7 : 0
  const step = Math.min((bottom - top - head) / Math.max(1, tracks.length), small * 3)
  const widest = (texts: readonly string[]) => Math.max(0, ...texts.map(({ length }) => length)) * small * 0.56
  const [name, text] = [widest(tracks.map((track) => track.name)), widest(tracks.map(textOf))]
  const from = left + name + small * 0.8
  const long = right - from - (text > 0 ? text + small * 0.8 : 0)
  const high = Math.min(small, step * 0.6)
  const first = (top + bottom - head - step * tracks.length) / 2
  const writing = { anchor: 'start', size: small, width: Infinity } as const
  return {
    words: figure ? figured(figure, { x: left, y: first + small * 1.4, width: right - left }, 'start', sizes) : [],
    places: tracks.map((track, i) => {
      const y = first + head + step * (i + 0.5)
      const isCrowded = track.items.length > MANY
      return {
        ...lying(track, from, y),
        shapes: [
          { d: bar(0, long, high * 0.4), state: 'empty', text: '', at: undefined },
          ...track.items
            .filter(({ span: [start, end] = [0, 1] }) => !isCrowded || (end - start) * long > LEAST)
            .map(({ span: [start, end] = [0, 1], state = 'plain', text: words }): Shape => ({
              // What is shorter than this nobody sees; where there are many, they must not run together.
              d: bar(start * long, Math.max(isCrowded ? 1 : 3, (end - start) * long), high),
              state,
              text: words,
              at: undefined,
            })),
        ],
        words: [
          { ...writing, text: translate(track.name), x: left - from, y: 0, as: 'name' },
          { ...writing, text: textOf(track), x: long + small * 0.8, y: 0, as: 'says' },
        ],
      }
    }),
  }
}

const bar = (x: number, width: number, height: number): string =>
  `M${Math.round(x * 10) / 10},${-height / 2}h${Math.round(width * 10) / 10}v${height}h${-Math.round(width * 10) / 10}Z`

/** The radii of the outermost ring and the one inside it, as shares of the whole. */
const BANDS = [
  [1, 0.8],
  [0.76, 0.62],
] as const
/** Lines of things below a ring for which there is room from the beginning: it never changes its size. */
const LINES = 3
/** Few arcs stand apart, for each to be seen. */
const FEW = 40
const GAP = 0.012

/** Rings around the figure, and rows below. */
function ringed(
  places: readonly Collection[],
  figure: KeyFigure | undefined,
  area: Rect,
  sizes: Sizes,
): Omit<PictureLook, 'says'> {
  const rings = places.filter(({ as }) => as === 'ring')
  const rows = places.filter(({ as }) => as === 'row')
  const { left, right, top, bottom } = area
  const { small, cellHeight } = sizes
  const isSmall = isNarrow(area, sizes)
  const line = cellHeight + 6
  const written = (isSmall ? [] : rows).map((row) => ({
    row,
    lines: linesOf(row.items, right - left, sizes),
  }))
  const radius = Math.min(right - left, bottom - top - (isSmall ? 0 : LINES * line)) / 2
  const [x, y] = [(left + right) / 2, isSmall ? (top + bottom) / 2 : top + radius]
  const inner = radius * (BANDS[rings.length - 1]?.[1] ?? 0.6)
  const width = inner * 1.7
  // What the rings are stands below the figure, where all of it finds room.
  const first = 1.9 + LINE * linesIn(figure?.description ?? '', width, small) + 0.4
  const hasNames =
    !isSmall &&
    rings.every(({ name }) => linesIn(name, width, small) === 1) &&
    (first + LINE * rings.length - 1.9) * small < inner * 0.85
  let foot = y + radius + line / 2
  return {
    words: [
      ...(figure ? figured(figure, { x, y: y - small * 1.9, width }, 'middle', sizes) : []),
      ...(hasNames ? rings : []).map(({ name }, i): Words => ({
        text: translate(name),
        x,
        y: y + small * (first - 1.9 + i * LINE),
        anchor: 'middle',
        size: small,
        width,
        as: 'says',
      })),
    ],
    places: [
      ...rings.map((ring, depth) => ({
        ...lying(ring, x, y),
        shapes: arcsOf(ring.items, radius, depth, small),
      })),
      ...written.map(({ row, lines }) => {
        const at = foot
        foot += lines.length * line
        return { ...lying(row, x, at), lines }
      }),
    ],
  }
}

function arcsOf(things: readonly Item[], whole: number, depth: number, small: number): readonly Shape[] {
  const [outer, inner] = BANDS[depth] ?? BANDS[1]
  const draw = arc().padAngle(things.length > 1 && things.length <= FEW ? GAP : 0)
  return things.map(({ text, span: [from, to] = [0, 1], state = 'plain' }) => {
    const shape = {
      innerRadius: inner * whole,
      outerRadius: outer * whole,
      startAngle: from * 2 * Math.PI,
      endAngle: to * 2 * Math.PI,
    }
    const length = (to - from) * Math.PI * (inner + outer) * whole
    const hasRoom = length > (text.length + 1) * small * 0.62 && (outer - inner) * whole > small * 1.2
    return { d: draw(shape) ?? '', state, text, at: hasRoom ? draw.centroid(shape) : undefined }
  })
}

/** Of a text, in about as many letters as fit. */
const linesIn = (text: string, width: number, small: number): number =>
  Math.ceil((translate(text).length * small * 0.55) / width)

/** As many side by side as find room. */
function linesOf(things: readonly Item[], width: number, { cell, gap }: Sizes): readonly (readonly Bundle[])[] {
  const lines: Bundle[][] = []
  let left = 0
  for (const bundle of bundlesOf(things, new Map())) {
    const wide = bundle.text.length * cell * 0.62 + cell * 2 + gap
    if (wide > left) {
      lines.push([])
      left = width
    }
    lines.at(-1)?.push(bundle)
    left -= wide
  }
  return lines
}

/** Where everything stands that lies on no node. */
export function pictureIn(marks: readonly Visual[], area: Rect, sizes: Sizes): PictureLook {
  const places = marks.filter((mark) => mark.is === 'place')
  const figure = marks.find((mark) => mark.is === 'figure')
  const says = figure ? `${translate(figure.text)} ${translate(figure.description)}` : ''
  const lay = places.some(({ as }) => as === 'ring') ? ringed : tracked
  const { left, right, top, bottom } = area
  if (!figure || right - left < (bottom - top) * LOW) return { says, ...lay(places, figure, area, sizes) }
  const edge = right - (right - left) * BESIDE
  const { places: laid, words } = lay(places, undefined, { ...area, right: edge - sizes.small }, sizes)
  const beside = { x: edge, y: (top + bottom) / 2 - sizes.small * 1.5, width: right - edge }
  return { says, places: laid, words: [...words, ...figured(figure, beside, 'start', sizes)] }
}

/** Where there is so much more width than height the figure stands beside the rest, and takes this share. */
const LOW = 2
const BESIDE = 0.42
