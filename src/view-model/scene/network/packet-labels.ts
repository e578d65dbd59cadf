import type { UndeliveredMarker } from './undelivered-markers.ts'
import { lerpPoint, distance, rectsOverlap, rectAround, type Point, type Rect } from '../layout/geometry.ts'
import {
  circularOccupiedArea,
  isLineArea,
  isStageRectUnoccupied,
  type OccupiedStageArea,
  type TextWidthMeasurer,
} from '../layout/occupied-areas.ts'
import type { StageLayout } from '../layout/stage-layout.ts'
import { isPhoneWidthStage, type StageElementSizes } from '../layout/stage-sizes.ts'
import type { ScenePacket } from '../stage-scene.ts'
import { bendPoint } from './link-curve.ts'

type StageMetrics = Pick<StageLayout, 'box' | 'sizes'>

export interface LabeledPacket extends ScenePacket {
  /** The message's label. Empty if the message is drawn as a plain dot. */
  readonly text: string
  /** Offset from the message's dot to its label, or `undefined` if the label is inside the shape. */
  readonly labelOffset: Point | undefined
  readonly halfSize: Point
  readonly isUnderLabel?: boolean
  /** Offset to the center of the message's number, if it has one. */
  readonly numberOffset?: Point
}

const TERM_SUFFIX = /, (?:term|epoch|view) \d+\??$/

/** Removes a trailing term, epoch or view: `Append x = 7, term 4` → `Append x = 7`. */
export const stripTermNumberSuffix = (text: string): string => text.replace(TERM_SUFFIX, '')

/** Returns a message's label and its shorter forms: without the term, then only the name, such as `AppendEntries`. */
function getLabelVariants(text: string): readonly string[] {
  const brief = stripTermNumberSuffix(text)
  const name = /^[A-Z][A-Za-z-]+(?=\()/.exec(brief)?.[0] ?? brief
  return [...new Set([text, brief, name])].filter(({ length }) => length <= MAX_LABEL_CHARS)
}

/** Typical width of a drawn message with its label, in multiples of the font size. */
const LABEL_WIDTH_EM = 9
const MIN_LABELS = 3
/** Messages with longer labels are drawn without one. */
const MAX_LABEL_CHARS = 60

/**
 * Decides how to draw each message in flight: as a pill with its label inside if that fits, else as a dot with its
 * label beside it, else as a plain dot. Only a few messages get labels, and only one on a phone.
 * During playback, a pill becomes a plain dot while it passes an obstacle, because a jumping label is unreadable.
 */
export function placePacketLabels(
  packets: readonly ScenePacket[],
  fixed: readonly OccupiedStageArea[],
  { box, sizes }: StageMetrics,
  measure: TextWidthMeasurer,
  isPaused: boolean,
): readonly LabeledPacket[] {
  const { pill, small, unit } = sizes
  const lines = fixed.filter(isLineArea)
  const solids = fixed.filter((area) => !isLineArea(area))
  const occupied = [...solids]
  let labelsLeft = isPhoneWidthStage(box) ? 1 : Math.max(MIN_LABELS, Math.floor(box.width / (LABEL_WIDTH_EM * pill)))
  const overlapsLabel = (dot: Rect) => occupied.slice(solids.length).some((area) => rectsOverlap(dot, area))
  const label = (packet: ScenePacket): LabeledPacket => {
    const { model, path } = packet
    const dot = getMessageDotRadius(model.routine, sizes)
    const unlabeled = { ...packet, text: '', labelOffset: NO_OFFSET, halfSize: { x: dot, y: dot } }
    // In a ring layout, the label is shown only on hover.
    if (sizes.crowded)
      return { ...unlabeled, text: model.text.slice(0, MAX_LABEL_CHARS), labelOffset: { x: 0, y: -dot - small } }
    if (box.isSmall || model.isRepeated || (model.routine ? !isPaused || isPhoneWidthStage(box) : labelsLeft === 0))
      return unlabeled
    const texts = getLabelVariants(model.text)
    const claim = (found: Omit<LabeledPacket, keyof ScenePacket>, ...rects: readonly Rect[]): LabeledPacket => {
      occupied.push(...rects)
      if (!model.routine) labelsLeft--
      return { ...packet, ...found }
    }
    const pills = (model.routine || model.isQueued ? [] : texts).map((text) => ({
      text,
      labelOffset: undefined,
      halfSize: { x: measure(text, pill) / 2 + 13 * unit, y: pill * 0.95 },
    }))
    const fitsAt = (position: Point, around: readonly OccupiedStageArea[], { halfSize }: (typeof pills)[number]) =>
      isStageRectUnoccupied(rectAround(position, halfSize.x - 1, halfSize.y - 1), around, box)
    const findPillAlong = (...fractions: readonly number[]) =>
      pills.find((shape) =>
        fractions.every((at) => fitsAt(bendPoint(lerpPoint(path.start, path.end, at), path), solids, shape)),
      )
    // Keep the same text along the whole path, and prefer one that stays visible for a good part of it.
    const moving = isPaused ? undefined : (findPillAlong(0.35, 0.65) ?? findPillAlong(0.5))
    // A message may pass over a line, such as the crack, but must not rest on it.
    const obstacles = isPaused || model.heldAt !== undefined ? [...occupied, ...lines] : occupied
    const here = (moving ? [moving] : pills).find((shape) => fitsAt(packet, obstacles, shape))
    if (here) return claim(here, rectAround(packet, here.halfSize.x, here.halfSize.y))
    const body = rectAround(packet, dot, dot)
    if (moving || overlapsLabel(body)) return unlabeled
    for (const text of texts) {
      const placement = placeLabelBeside(packet, unlabeled.halfSize, text, obstacles, { box, sizes }, measure)
      if (placement)
        return claim({ text, labelOffset: placement.offset, halfSize: unlabeled.halfSize }, placement.rect, body)
    }
    return unlabeled
  }
  const first = packets.map((packet) => (packet.model.routine ? undefined : label(packet)))
  const all = packets.map((packet, i) => first[i] ?? label(packet))
  return all.map((packet) =>
    packet.text === '' && overlapsLabel(rectAround(packet, packet.halfSize.x, packet.halfSize.y))
      ? { ...packet, isUnderLabel: true }
      : packet,
  )
}

/** Puts each message's number, which shows the order without motion, beside it. Omits a number that has no room. */
export function placePacketOrderNumbers(
  packets: readonly LabeledPacket[],
  fixed: readonly OccupiedStageArea[],
  stage: StageMetrics,
  measure: TextWidthMeasurer,
): readonly LabeledPacket[] {
  const { small, unit, crowded, minFontPx } = stage.sizes
  // A ring of nodes records no occupied areas, and a slide's large numbers would cover the names.
  if (crowded && minFontPx) return packets
  if (crowded) return packets.map((packet) => ({ ...packet, numberOffset: { x: small, y: small } }))
  const occupied = packets.flatMap(({ model, x, y, text, labelOffset, halfSize }): Rect[] => {
    const body = rectAround({ x, y }, halfSize.x, halfSize.y)
    const withIcon = model.heldAt === undefined ? body : { ...body, left: body.left - 20 * unit }
    if (text === '' || !labelOffset) return [withIcon]
    return [withIcon, rectAround({ x: x + labelOffset.x, y: y + labelOffset.y }, measure(text, small) / 2, small * 0.6)]
  })
  occupied.push(...fixed)
  return packets.map((packet) => {
    const { halfSize, model } = packet
    const placement = placeLabelBeside(
      packet,
      halfSize,
      String(model.order),
      occupied,
      stage,
      measure,
      NUMBER_DIRECTIONS,
    )
    if (!placement) return packet
    occupied.push(placement.rect)
    return { ...packet, numberOffset: placement.offset }
  })
}

const NO_OFFSET: Point = { x: 0, y: 0 }

export const getMessageDotRadius = (isRoutine: boolean, { unit }: StageElementSizes): number =>
  Math.max(5.5 * unit, 4) + (isRoutine ? 0 : 2)

/** Directions to try for a label: above, below, right, left, then the corners. */
const LABEL_DIRECTIONS = [
  [0, -1],
  [0, 1],
  [1, 0],
  [-1, 0],
  [0.8, -1],
  [-0.8, -1],
  [0.8, 1],
  [-0.8, 1],
] as const

/** A number prefers the right, so that it is not read as a part of the label. */
const NUMBER_DIRECTIONS = [[1, 0], [-1, 0], ...LABEL_DIRECTIONS] as const

function placeLabelBeside(
  position: Point,
  radius: Point,
  text: string,
  occupied: readonly OccupiedStageArea[],
  { box, sizes: { small } }: StageMetrics,
  measure: TextWidthMeasurer,
  directions: readonly (readonly [number, number])[] = LABEL_DIRECTIONS,
): { readonly offset: Point; readonly rect: Rect } | undefined {
  const halfSize = { x: measure(text, small) / 2 + 2, y: small * 0.6 }
  for (const [right, down] of directions) {
    const offset = { x: right * (halfSize.x + radius.x + 3), y: down * (halfSize.y + radius.y + 3) }
    const rect = rectAround({ x: position.x + offset.x, y: position.y + offset.y }, halfSize.x, halfSize.y)
    if (isStageRectUnoccupied(rect, occupied, box)) return { offset, rect }
  }
  return undefined
}

export interface PlacedUndeliveredMarker extends UndeliveredMarker {
  /** Offset from the marker to the center of its label. */
  readonly labelOffset: Point
}

export const getUndeliveredMarkerScale = ({ unit }: StageElementSizes): number => Math.max(unit, 0.8)
const MARKER_RADIUS = 14
/** Fallback positions for an undelivered message's icon, as fractions of the way back to the sender. */
const BACKTRACK_FRACTIONS = [0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8]

/**
 * Places each undelivered message's icon at the nearest free position to where the message ended, with a label if there
 * is space. Omits icons that do not fit. Also returns the areas that are now taken.
 */
export function placeUndeliveredMarkers(
  markers: readonly UndeliveredMarker[],
  fixed: readonly OccupiedStageArea[],
  stage: StageMetrics,
  measure: TextWidthMeasurer,
): { readonly markers: readonly PlacedUndeliveredMarker[]; readonly occupied: readonly OccupiedStageArea[] } {
  if (markers.length === 0) return { markers: [], occupied: fixed }
  const { box, sizes } = stage
  const radius = MARKER_RADIUS * getUndeliveredMarkerScale(sizes)
  const solids = fixed.filter((area) => !isLineArea(area))
  const nonDiscs = solids.filter(({ kind }) => kind !== 'disc')
  const placed = markers.flatMap((marker) => {
    // A marker may overlap the edge of a disc, such as the node that refused the message.
    const isFree = (position: Point) =>
      isStageRectUnoccupied(rectAround(position, radius, radius), nonDiscs, box) &&
      isStageRectUnoccupied(rectAround(position, radius * 0.6, radius * 0.6), solids, box)
    if (isFree(marker)) return [marker]
    const back = BACKTRACK_FRACTIONS.map((fraction) => lerpPoint(marker, marker.from, fraction))
    const around = [1, 2, 3, 4].flatMap((steps) =>
      LABEL_DIRECTIONS.map(([right, down]) => ({
        x: marker.x + right * steps * radius,
        y: marker.y + down * steps * radius,
      })),
    )
    const position = [...back, ...around].toSorted((a, b) => distance(a, marker) - distance(b, marker)).find(isFree)
    return position ? [{ ...marker, ...position }] : []
  })
  const occupied = [...fixed, ...placed.map((marker) => circularOccupiedArea(marker, radius))]
  const labeled = placed.map((marker): PlacedUndeliveredMarker => {
    const side = marker.side === 'left' ? -1 : 1
    const directions = [[side, 0], [-side, 0], ...LABEL_DIRECTIONS] as const
    // Phones and ring layouts have no space for labels.
    const placement =
      !isPhoneWidthStage(box) &&
      !sizes.crowded &&
      placeLabelBeside(marker, { x: radius, y: radius }, marker.text, occupied, stage, measure, directions)
    if (!placement) return { ...marker, text: '', labelOffset: NO_OFFSET }
    occupied.push(placement.rect)
    return { ...marker, labelOffset: placement.offset }
  })
  return { markers: labeled, occupied }
}
