import type {
  HeadlineNumberVisual,
  CollectionVisual,
  CollectionItemStatus,
  CollectionItem,
  ProtocolVisual,
} from '../../core/engine/protocol/visuals.ts'
import type { Rect } from './layout/geometry.ts'
import { isPortraitStage, type StageViewport, type StageElementSizes } from './layout/stage-sizes.ts'
import { describeStoredItem, groupIntoRanges, type StoredItemCell } from './nodes/stored-items.ts'
import { arc } from 'd3-shape'
import { LABEL_LINE_HEIGHT_EM } from './layout/label-slots.ts'

/** Fraction of the stage's width reserved for a protocol's own diagram (its overlay), such as a hash ring. */
const OVERLAY_WIDTH_FRACTION = 0.46
/** Fraction of a portrait stage's height reserved for a protocol's own diagram, below the nodes. */
const OVERLAY_HEIGHT_FRACTION = 0.41

/** Height of the strip below the nodes for an overlay that is only a headline and two lines of text. */
const HEADLINE_HEIGHT_PX = 86

export type ProtocolOverlayKind = 'diagram' | 'headline'

export const getProtocolOverlayKind = (visuals: readonly ProtocolVisual[]): ProtocolOverlayKind =>
  visuals.length === 1 && visuals[0]?.is === 'figure' ? 'headline' : 'diagram'

/** Splits the stage into an area for the nodes and one for the protocol's own diagram, such as a hash ring. */
export function splitStageForOverlay(
  box: StageViewport,
  kind: ProtocolOverlayKind = 'diagram',
): { readonly nodes: StageViewport; readonly overlay: Rect } {
  const whole = { left: MARGIN, right: box.width - MARGIN, top: MARGIN, bottom: box.height - MARGIN }
  if (kind === 'headline' || isPortraitStage(box)) {
    const reserved = kind === 'headline' ? HEADLINE_HEIGHT_PX * box.scale : box.height * OVERLAY_HEIGHT_FRACTION
    const nodes = { ...box, height: box.height - reserved }
    return { nodes, overlay: { ...whole, top: nodes.height + MARGIN } }
  }
  const nodes = { ...box, width: box.width * (1 - OVERLAY_WIDTH_FRACTION) }
  return { nodes, overlay: { ...whole, left: nodes.width + 2 * MARGIN } }
}

const MARGIN = 10

/** Returns true if a diagram's area is too narrow for secondary labels and extra rows, as on a phone. */
const isNarrow = ({ left, right }: Rect, { small }: StageElementSizes): boolean => right - left < small * 18

export interface ProtocolOverlayText {
  readonly text: string
  readonly x: number
  /** The vertical center of the first line. */
  readonly y: number
  readonly anchor: 'start' | 'middle' | 'end'
  readonly size: number
  readonly width: number
  readonly as: 'figure' | 'says' | 'name'
}

/** The SVG shape of an item, relative to the origin of its collection. */
interface Shape {
  readonly d: string
  readonly state: CollectionItemStatus
  readonly text: string
  /** Position of `text`, or `undefined` if it does not fit. */
  readonly at: readonly [number, number] | undefined
}

/** A ring, row or bar of items that is drawn in the protocol's own diagram instead of on a node. */
export interface ProtocolOverlayCollection {
  readonly key: string
  /** Description for screen readers. */
  readonly description: string
  readonly x: number
  readonly y: number
  readonly shapes: readonly Shape[]
  /** The cells of a row, wrapped into lines. */
  readonly lines: readonly (readonly StoredItemCell[])[]
  readonly texts: readonly ProtocolOverlayText[]
}

export interface ProtocolOverlayModel {
  /** Description of the diagram's headline number for screen readers. */
  readonly description: string
  readonly texts: readonly ProtocolOverlayText[]
  readonly collections: readonly ProtocolOverlayCollection[]
}

const createCollection = (collection: CollectionVisual, x: number, y: number): ProtocolOverlayCollection => ({
  key: collection.key,
  description: describeCollection(collection),
  x,
  y,
  shapes: [],
  lines: [],
  texts: [],
})

/** Describes a collection for screen readers, listing identical items once. */
const describeCollection = ({ name, text, items }: CollectionVisual): string => {
  const labels = items.map((item) => describeStoredItem(item.text, item.state))
  return [name, [...new Set(labels)].join('; '), text ?? ''].filter((part) => part !== '').join(': ')
}

const layOutKeyFigure = (
  { text, description }: HeadlineNumberVisual,
  position: Pick<ProtocolOverlayText, 'x' | 'y' | 'width'>,
  anchor: ProtocolOverlayText['anchor'],
  { small }: StageElementSizes,
): readonly ProtocolOverlayText[] => [
  { ...position, anchor, text, size: small * 2, as: 'figure' },
  { ...position, y: position.y + small * 1.9, anchor, text: description, size: small, as: 'says' },
]

const MAX_UNCROWDED_ITEMS = 20
/** In a crowded row, bars narrower than this are omitted, because even 1 px would greatly exaggerate them. */
const MIN_BAR_PX = 0.02

/** Lays out rows of horizontal bars on a common scale, under the headline number `figure`. */
function layOutTracks(
  tracks: readonly CollectionVisual[],
  figure: HeadlineNumberVisual | undefined,
  area: Rect,
  sizes: StageElementSizes,
): Omit<ProtocolOverlayModel, 'description'> {
  const { left, right, top, bottom } = area
  const { small } = sizes
  const textOf = ({ text }: CollectionVisual): string => (isNarrow(area, sizes) ? '' : (text ?? ''))
  const hasFourLines = estimateLineCount(figure?.description ?? '', right - left, small) > 3
  const head = figure ? small * (hasFourLines ? 8 : 7) : 0
  const step = Math.min((bottom - top - head) / Math.max(1, tracks.length), small * 3)
  const widest = (texts: readonly string[]) => Math.max(0, ...texts.map(({ length }) => length)) * small * 0.56
  const [name, text] = [widest(tracks.map((track) => track.name)), widest(tracks.map(textOf))]
  const from = left + name + small * 0.8
  const trackWidth = right - from - (text > 0 ? text + small * 0.8 : 0)
  const barHeight = Math.min(small, step * 0.6)
  const first = (top + bottom - head - step * tracks.length) / 2
  const textStyle = { anchor: 'start', size: small, width: Infinity } as const
  return {
    texts: figure
      ? layOutKeyFigure(figure, { x: left, y: first + small * 1.4, width: right - left }, 'start', sizes)
      : [],
    collections: tracks.map((track, i) => {
      const y = first + head + step * (i + 0.5)
      const isCrowded = track.items.length > MAX_UNCROWDED_ITEMS
      return {
        ...createCollection(track, from, y),
        shapes: [
          { d: barPath(0, trackWidth, barHeight * 0.4), state: 'empty', text: '', at: undefined },
          ...track.items
            .filter(({ span: [start, end] = [0, 1] }) => !isCrowded || (end - start) * trackWidth > MIN_BAR_PX)
            .map(({ span: [start, end] = [0, 1], state = 'plain', text: label }): Shape => ({
              // Keep bars visible, but thinner on a crowded track so that they do not merge.
              d: barPath(start * trackWidth, Math.max(isCrowded ? 1 : 3, (end - start) * trackWidth), barHeight),
              state,
              text: label,
              at: undefined,
            })),
        ],
        texts: [
          { ...textStyle, text: track.name, x: left - from, y: 0, as: 'name' },
          { ...textStyle, text: textOf(track), x: trackWidth + small * 0.8, y: 0, as: 'says' },
        ],
      }
    }),
  }
}

const barPath = (x: number, width: number, height: number): string =>
  `M${Math.round(x * 10) / 10},${-height / 2}h${Math.round(width * 10) / 10}v${height}h${-Math.round(width * 10) / 10}Z`

/** Outer and inner radius of the first and second ring, as fractions of the full radius. */
const BANDS = [
  [1, 0.8],
  [0.76, 0.62],
] as const
/** Lines reserved for rows of items below a ring diagram, so that the ring never changes size. */
const RESERVED_LINES = 3
/** A ring with up to this many arcs has gaps between them. */
const MAX_PADDED_ARCS = 40
const PAD_ANGLE = 0.012

/** Lays out ring diagrams around the headline number `figure`, with rows of items below them. */
function layOutRings(
  collections: readonly CollectionVisual[],
  figure: HeadlineNumberVisual | undefined,
  area: Rect,
  sizes: StageElementSizes,
): Omit<ProtocolOverlayModel, 'description'> {
  const rings = collections.filter(({ as }) => as === 'ring')
  const rows = collections.filter(({ as }) => as === 'row')
  const { left, right, top, bottom } = area
  const { small, cellHeight } = sizes
  const isSmall = isNarrow(area, sizes)
  const line = cellHeight + 6
  const wrappedRows = (isSmall ? [] : rows).map((row) => ({ row, lines: wrapItems(row.items, right - left, sizes) }))
  const radius = Math.min(right - left, bottom - top - (isSmall ? 0 : RESERVED_LINES * line)) / 2
  const [x, y] = [(left + right) / 2, isSmall ? (top + bottom) / 2 : top + radius]
  const inner = radius * (BANDS[rings.length - 1]?.[1] ?? 0.6)
  const width = inner * 1.7
  // Show the ring names below the key figure only if all of them fit.
  const first = 1.9 + LABEL_LINE_HEIGHT_EM * estimateLineCount(figure?.description ?? '', width, small) + 0.4
  const hasNames =
    !isSmall &&
    rings.every(({ name }) => estimateLineCount(name, width, small) === 1) &&
    (first + LABEL_LINE_HEIGHT_EM * rings.length - 1.9) * small < inner * 0.85
  let nextY = y + radius + line / 2
  return {
    texts: [
      ...(figure ? layOutKeyFigure(figure, { x, y: y - small * 1.9, width }, 'middle', sizes) : []),
      ...(hasNames ? rings : []).map(({ name }, i): ProtocolOverlayText => ({
        text: name,
        x,
        y: y + small * (first - 1.9 + i * LABEL_LINE_HEIGHT_EM),
        anchor: 'middle',
        size: small,
        width,
        as: 'says',
      })),
    ],
    collections: [
      ...rings.map((ring, depth) => ({
        ...createCollection(ring, x, y),
        shapes: buildArcs(ring.items, radius, depth, small),
      })),
      ...wrappedRows.map(({ row, lines }) => {
        const at = nextY
        nextY += lines.length * line
        return { ...createCollection(row, x, at), lines }
      }),
    ],
  }
}

function buildArcs(items: readonly CollectionItem[], radius: number, depth: number, small: number): readonly Shape[] {
  const [outer, inner] = BANDS[depth] ?? BANDS[1]
  const draw = arc().padAngle(items.length > 1 && items.length <= MAX_PADDED_ARCS ? PAD_ANGLE : 0)
  return items.map(({ text, span: [from, to] = [0, 1], state = 'plain' }) => {
    const shape = {
      innerRadius: inner * radius,
      outerRadius: outer * radius,
      startAngle: from * 2 * Math.PI,
      endAngle: to * 2 * Math.PI,
    }
    const length = (to - from) * Math.PI * (inner + outer) * radius
    const hasSpace = length > (text.length + 1) * small * 0.62 && (outer - inner) * radius > small * 1.2
    return { d: draw(shape) ?? '', state, text, at: hasSpace ? draw.centroid(shape) : undefined }
  })
}

const estimateLineCount = (text: string, width: number, small: number): number =>
  Math.ceil((text.length * small * 0.55) / width)

function wrapItems(
  items: readonly CollectionItem[],
  width: number,
  { cell, gap }: StageElementSizes,
): readonly (readonly StoredItemCell[])[] {
  const lines: StoredItemCell[][] = []
  let remaining = 0
  for (const group of groupIntoRanges(items, new Map())) {
    const cellWidth = group.text.length * cell * 0.62 + cell * 2 + gap
    if (cellWidth > remaining) {
      lines.push([])
      remaining = width
    }
    lines.at(-1)?.push(group)
    remaining -= cellWidth
  }
  return lines
}

/** Lays out a protocol's own diagram, such as a hash ring, together with its headline number. */
export function layOutProtocolOverlay(
  visuals: readonly ProtocolVisual[],
  area: Rect,
  sizes: StageElementSizes,
): ProtocolOverlayModel {
  const collections = visuals.filter((visual) => visual.is === 'collection')
  const figure = visuals.find((visual) => visual.is === 'figure')
  const description = figure ? `${figure.text} ${figure.description}` : ''
  const layOut = collections.some(({ as }) => as === 'ring') ? layOutRings : layOutTracks
  const { left, right, top, bottom } = area
  if (figure && collections.length === 0) {
    const position = { x: (left + right) / 2, y: top + sizes.small * 0.5, width: right - left }
    return { description, collections: [], texts: layOutKeyFigure(figure, position, 'middle', sizes) }
  }
  if (!figure || right - left < (bottom - top) * WIDE_ASPECT_RATIO)
    return { description, ...layOut(collections, figure, area, sizes) }
  const edge = right - (right - left) * FIGURE_WIDTH_FRACTION
  const main = layOut(collections, undefined, { ...area, right: edge - sizes.small }, sizes)
  const beside = { x: edge, y: (top + bottom) / 2 - sizes.small * 1.5, width: right - edge }
  return { description, ...main, texts: [...main.texts, ...layOutKeyFigure(figure, beside, 'start', sizes)] }
}

/** In an area at least this many times wider than tall, the headline number goes beside the diagram. */
const WIDE_ASPECT_RATIO = 2
const FIGURE_WIDTH_FRACTION = 0.42
