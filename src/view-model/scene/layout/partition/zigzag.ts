import { intersectSegments, segmentTouchesRect, type Point, type Rect } from '../geometry.ts'
import type { LineBetweenNodeGroups } from './separating-line.ts'

/** The points of the jagged line that shows a partition on the stage. */
export type PartitionZigzagLine = readonly Point[]

export const touchesPartitionLine = (rect: Rect, cracks: readonly PartitionZigzagLine[]): boolean =>
  cracks.some((crack) => crack.slice(1).some((to, i) => segmentTouchesRect(rect, crack[i] ?? to, to)))

/** Sideways offset of each corner of the zigzag line that shows a partition, from -1 to 1. Irregular, but fixed. */
const TOOTH_OFFSETS = [0.9, -0.55, 0.75, -0.95, 0.5, -0.7, 1, -0.6, 0.8, -1, 0.65, -0.8, 0.95, -0.5, 0.7, -0.9]

/** Returns the maximum distance of a partition's zigzag line from its center line, in pixels. */
export const getZigzagAmplitude = (unit: number): number => 17 * Math.max(unit, 0.7)

/**
 * Builds the zigzag that shows a partition, along a straight line from position `from` to `to`. The corners depend only
 * on position, so adjacent pieces fit together.
 */
export function buildZigzag(
  { normal, offset }: LineBetweenNodeGroups,
  from: number,
  to: number,
  unit: number,
): PartitionZigzagLine {
  const toothWidth = Math.max(40 * unit, 26)
  const amplitude = getZigzagAmplitude(unit)
  return listZigzagCorners(from / toothWidth, to / toothWidth).map(({ position, shift }) => {
    const across = offset + shift * amplitude
    const along = position * toothWidth
    return { x: normal.x * across - normal.y * along, y: normal.y * across + normal.x * along }
  })
}

/** Returns the ends and corners of a zigzag. A `position` is in tooth widths, and its sideways `shift` from -1 to 1. */
export function listZigzagCorners(from: number, to: number) {
  const positions = [from]
  for (let i = Math.floor(from) + 1; i < to; i++) positions.push(i)
  positions.push(to)

  return positions.map((position) => {
    const before = getZigzagOffset(Math.floor(position))
    const after = getZigzagOffset(Math.ceil(position))
    return { position, shift: before + (after - before) * (position - Math.floor(position)) }
  })
}

export const getZigzagOffset = (position: number): number =>
  TOOTH_OFFSETS[((position % TOOTH_OFFSETS.length) + TOOTH_OFFSETS.length) % TOOTH_OFFSETS.length] ?? 0

/** Returns how far along a line a point lies, by projecting the point onto the line. */
export const projectOntoLine = ({ normal }: LineBetweenNodeGroups, { x, y }: Point): number =>
  y * normal.x - x * normal.y

/** Returns where a → b first crosses a partition's zigzag line, from 0 to 1, or `undefined` if it never does. */
export function findPartitionCrossing(a: Point, b: Point, cracks: readonly PartitionZigzagLine[]): number | undefined {
  let first: number | undefined
  for (const crack of cracks) {
    for (let i = 1; i < crack.length; i++) {
      const c = crack[i - 1]
      const d = crack[i]
      const fraction = c && d && intersectSegments(a, b, c, d)
      if (fraction !== undefined && (first === undefined || fraction < first)) first = fraction
    }
  }
  return first
}

const CURVE_SEGMENTS = 6

/** Returns where a curve crosses the zigzag lines, in order. `pointAt` follows the curve from 0 to 1. */
export function findCurveCrossings(
  pointAt: (fraction: number) => Point,
  cracks: readonly PartitionZigzagLine[],
): readonly number[] {
  if (cracks.length === 0) return []

  return Array.from({ length: CURVE_SEGMENTS }).flatMap((_, i) => {
    const crossing = findPartitionCrossing(pointAt(i / CURVE_SEGMENTS), pointAt((i + 1) / CURVE_SEGMENTS), cracks)
    return crossing === undefined ? [] : (i + crossing) / CURVE_SEGMENTS
  })
}
