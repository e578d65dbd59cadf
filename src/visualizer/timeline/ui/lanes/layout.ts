import type { RunPlan } from '#engine/simulator/plan.ts'

/** Dimensions of the timeline lanes, in pixels. */
export interface LaneSizes {
  readonly header: number
  readonly footer: number
  readonly spacingRange: readonly [min: number, max: number]
  readonly bandHeight: number
  readonly tickHalfHeight: number
  readonly markerRadius: number
  readonly tickGap: number
}

export const DEFAULT_LANE_SIZES: LaneSizes = {
  header: 24,
  footer: 36,
  spacingRange: [14, 40],
  bandHeight: 9,
  tickHalfHeight: 7,
  markerRadius: 11,
  tickGap: 140,
}
export const LARGE_LANE_SIZES: LaneSizes = {
  header: 32,
  footer: 44,
  spacingRange: [17, 40],
  bandHeight: 11,
  tickHalfHeight: 10,
  markerRadius: 15,
  tickGap: 200,
}
/** Sizes for phones. A `tickGap` of 0 hides the axis and all labels. */
export const COMPACT_LANE_SIZES: LaneSizes = {
  header: 10,
  footer: 18,
  spacingRange: [13, 24],
  bandHeight: 7,
  tickHalfHeight: 6,
  markerRadius: 9,
  tickGap: 0,
}

export interface LaneLayout {
  /** Returns the vertical center of a lane. */
  readonly yOf: (lane: number) => number
  readonly spacing: number
  readonly top: number
  readonly bottom: number
}

export interface LaneAnnotationProps {
  readonly plan: RunPlan
  readonly rowOf: (node: string | undefined) => number
  readonly x: (at: number) => number
  readonly layout: LaneLayout
  readonly sizes: LaneSizes
  readonly width: number
  readonly height: number
}

export const getMaxLanes = ({ header, footer, spacingRange: [min] }: LaneSizes, height: number): number =>
  Math.max(2, Math.floor((height - header - footer) / min))

export function getLaneLayout(sizes: LaneSizes, laneCount: number, height: number): LaneLayout {
  const { header, footer, spacingRange } = sizes
  const available = Math.max(0, height - header - footer)
  const spacing = Math.min(spacingRange[1], available / Math.max(1, laneCount))
  const top = header + (available - spacing * laneCount) / 2
  return { yOf: (lane) => top + (lane + 0.5) * spacing, spacing, top, bottom: top + spacing * laneCount }
}
