import type { Micros } from '#engine/simulator/protocol.ts'
import { distanceToRect, rectAround, rectsOverlap, type Point, type Rect } from '../layout/geometry.ts'
import { isLineArea, isStageRectUnoccupied, type OccupiedStageArea } from '../layout/occupied-areas.ts'
import type { ScenePacket } from '../stage-scene.ts'
import { easePacketProgress, getPacketPosition, type MessageFlightPath } from './flight-path.ts'
import {
  getMessageDotRadius,
  LABEL_DIRECTIONS,
  toPill,
  type LabeledPacket,
  type LabelMetrics,
} from './packet-labels.ts'
import { getPacketProgress, getReducedMotionProgress } from './packet-model.ts'

interface LabelShape {
  readonly text: string
  readonly halfSize: Point
  /** From the path to the label's center. Without it, the label is a pill that stands for the message. */
  readonly offset: Point | undefined
}

/** The course of a label. While its message flies, it moves over the part of the path between two fractions. */
interface Track extends LabelShape {
  readonly from: number
  readonly to: number
}

interface TrackedPacket {
  readonly packet: ScenePacket
  readonly track: Track
}

export interface TrackSpace extends LabelMetrics {
  /** Called only when a track is planned. */
  readonly getObstacles: () => readonly OccupiedStageArea[]
  readonly motion: boolean
}

/**
 * Places the labels of a step's messages. Each gets a track when it first appears, on which it stays clear of the nodes
 * and of the earlier labels until it arrives. So it never changes its text or shape, and a frame does not search.
 */
export class LabelTracks {
  private tracked = new Map<string, TrackedPacket>()

  place(packets: readonly ScenePacket[], space: TrackSpace): readonly LabeledPacket[] {
    const before = this.tracked
    this.tracked = new Map()
    const isPlanned = ({ model, path }: ScenePacket) => before.get(model.key)?.packet.path === path

    for (const packet of packets.toSorted((a, b) => Number(isPlanned(b)) - Number(isPlanned(a)))) {
      const earlier = before.get(packet.model.key)?.track
      const track = isPlanned(packet) ? earlier : planTrack(packet, earlier, [...this.tracked.values()], space)
      if (track) this.tracked.set(packet.model.key, { packet, track })
    }
    return [...this.tracked.values()].map((one) => toLabeledPacket(one, space))
  }
}

function toLabeledPacket({ packet, track }: TrackedPacket, { sizes }: TrackSpace): LabeledPacket {
  const { text, halfSize, offset } = track
  const center = getLabelCenter(packet, track, packet.progress)
  if (!offset) return { ...packet, ...center, text, halfSize, labelOffset: undefined }

  const radius = getMessageDotRadius(false, sizes)
  const labelOffset = { x: center.x - packet.x, y: center.y - packet.y }
  return { ...packet, text, halfSize: { x: radius, y: radius }, labelOffset, labelHalfSize: halfSize }
}

/** A blocked message reaches the end of its way, which is the barrier, in half of its time. */
const BLOCKED_PROGRESS = 0.5

function getPointOnWay(path: MessageFlightPath, isBlocked: boolean, fraction: number, offset = { x: 0, y: 0 }): Point {
  const { x, y } = getPacketPosition(path, isBlocked ? fraction * BLOCKED_PROGRESS : fraction, isBlocked)
  return { x: x + offset.x, y: y + offset.y }
}

function getLabelCenter({ path, model }: ScenePacket, { from, to, offset }: Track, progress: number): Point {
  const traveled = model.isBlocked ? Math.min(1, progress / BLOCKED_PROGRESS) : progress
  return getPointOnWay(path, model.isBlocked, from + (to - from) * traveled, offset)
}

/** Returns the best track that meets no other label, or else the one that does so for the shortest time. */
function planTrack(
  packet: ScenePacket,
  earlier: Track | undefined,
  others: readonly TrackedPacket[],
  space: TrackSpace,
): Track | undefined {
  let best: { readonly track: Track; readonly collisions: number } | undefined
  for (const track of listTracks(packet, earlier, space)) {
    const collisions = countCollisions({ packet, track }, others, space)
    if (collisions === 0) return track
    if (!best || collisions < best.collisions) best = { track, collisions }
  }
  return best?.track
}

/** A pill that travels less than this fraction of its way would not seem to move. */
const MIN_PILL_TRAVEL = 0.2

/** Lists the tracks that avoid the obstacles, best first. A label whose nodes have moved keeps its shape if it can. */
function* listTracks(packet: ScenePacket, earlier: Track | undefined, space: TrackSpace): Generator<Track> {
  const solids = space.getObstacles().filter((area) => !isLineArea(area))
  const nodes = solids.filter(({ kind }) => kind === 'disc' || kind === 'client')
  const shapes = [...(earlier ? [earlier] : []), ...listShapes(packet, space)]

  for (const obstacles of [solids, nodes]) {
    const whole: Track[] = []
    for (const shape of shapes) {
      const stretch = findFreeStretch(packet, shape, obstacles, space)
      if (!stretch || (!shape.offset && stretch.to - stretch.from < MIN_PILL_TRAVEL)) continue

      const track = { ...shape, ...stretch }
      whole.push(track)
      yield track
    }
    yield* whole.flatMap(splitInHalves)
  }
}

function splitInHalves(track: Track): readonly Track[] {
  const middle = (track.from + track.to) / 2
  return [
    { ...track, to: middle },
    { ...track, from: middle },
  ]
}

/** The distances of a label from its path, in lines of text. The larger ones clear the nodes of a short link. */
const LABEL_GAPS_EM = [0.2, 1.5, 3]

/** Lists pills first, and then labels beside a dot, nearest first. */
function listShapes({ model }: ScenePacket, space: TrackSpace): readonly LabelShape[] {
  const { sizes, measure } = space
  const texts = model.stepLabels ?? []
  const pills = texts.map((text) => ({ ...toPill(text, space), offset: undefined }))

  const radius = getMessageDotRadius(false, sizes)
  const listBeside = (text: string, gapEm: number) => {
    const halfSize = { x: measure(text, sizes.pill) / 2 + sizes.pill * 0.4, y: sizes.pill * 0.75 }
    const gap = radius + gapEm * sizes.pill
    const toOffset = (right: number, down: number) => ({ x: right * (halfSize.x + gap), y: down * (halfSize.y + gap) })
    return LABEL_DIRECTIONS.map(([right, down]) => ({ text, halfSize, offset: toOffset(right, down) }))
  }
  return [...pills, ...LABEL_GAPS_EM.flatMap((gapEm) => texts.flatMap((text) => listBeside(text, gapEm)))]
}

const SAMPLE_COUNT = 24
const SAMPLES = Array.from({ length: SAMPLE_COUNT + 1 }, (_, i) => i / SAMPLE_COUNT)

/** Returns the longest part of a message's way on which a label of this shape covers no obstacle. */
function findFreeStretch(
  { path, model }: ScenePacket,
  { halfSize, offset }: LabelShape,
  obstacles: readonly OccupiedStageArea[],
  { box }: TrackSpace,
): Pick<Track, 'from' | 'to'> | undefined {
  let longest: Pick<Track, 'from' | 'to'> | undefined
  let from: number | undefined
  for (const to of SAMPLES) {
    const rect = rectAround(getPointOnWay(path, model.isBlocked, to, offset), halfSize.x, halfSize.y)
    from = isStageRectUnoccupied(rect, obstacles, box) ? (from ?? to) : undefined
    if (from !== undefined && (!longest || to - from > longest.to - longest.from)) longest = { from, to }
  }
  return longest
}

/** Counts the sampled moments of a flight at which its label overlaps another, or its own dot. */
function countCollisions(own: TrackedPacket, others: readonly TrackedPacket[], { motion }: TrackSpace): number {
  const getProgressAt = ({ model }: ScenePacket, at: Micros): number => {
    const progress = getPacketProgress(model, at)
    return motion ? easePacketProgress(progress) : getReducedMotionProgress(progress, 0)
  }
  const getRectAt = ({ packet, track }: TrackedPacket, at: Micros): Rect =>
    rectAround(getLabelCenter(packet, track, getProgressAt(packet, at)), track.halfSize.x + 1, track.halfSize.y + 1)
  const isInFlight = ({ packet: { model } }: TrackedPacket, at: Micros) =>
    model.sentAt <= at && (at <= model.arrivesAt || model.heldAt !== undefined)

  const { path, model } = own.packet
  const collidesAt = (at: Micros): boolean => {
    const label = getRectAt(own, at)
    const dot = getPacketPosition(path, getProgressAt(own.packet, at), model.isBlocked)
    if (own.track.offset && distanceToRect(label, dot) === 0) return true
    return others.some((other) => isInFlight(other, at) && rectsOverlap(label, getRectAt(other, at)))
  }
  return SAMPLES.filter((fraction) => collidesAt(model.sentAt + fraction * (model.arrivesAt - model.sentAt))).length
}
