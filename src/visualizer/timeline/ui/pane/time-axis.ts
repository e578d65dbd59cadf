import type { FaultBand } from '#engine/checkers/history/history.ts'

/** The start and end of a time axis, in the data's own time unit. */
export type TimeAxisRange = readonly [from: number, to: number]

/** Dimensions of a time pane, in pixels. */
export interface TimePaneSizes {
  readonly labelWidth: number
  readonly axisHeight: number
  readonly bandHeight: number
  readonly charWidth: number
  readonly fontSize: number
}

export const DEFAULT_PANE_SIZES: TimePaneSizes = {
  labelWidth: 88,
  axisHeight: 22,
  bandHeight: 20,
  charWidth: 7.5,
  fontSize: 13,
}
export const LARGE_PANE_SIZES: TimePaneSizes = {
  labelWidth: 100,
  axisHeight: 30,
  bandHeight: 28,
  charWidth: 11,
  fontSize: 20,
}

export interface TimePaneViewport {
  readonly width: number
  readonly height: number
  readonly left: number
  readonly top: number
}

/** Scroll offsets are rounded down to this step, so that most scroll events cause no re-render. */
const SCROLL_STEP_PX = 200
export const roundScrollOffset = (px: number): number => Math.floor(px / SCROLL_STEP_PX) * SCROLL_STEP_PX

/** Extra width rendered on each side of the viewport, so that scrolling shows no blank area. */
const OVERSCAN_PX = 400

/** Returns the range of the axis to render. At zoom 1 the whole extent fits beside the labels. */
export function getVisibleAxisWindow(
  [origin, end]: TimeAxisRange,
  view: TimePaneViewport,
  labelWidth: number,
  zoom: number,
) {
  const visibleWidth = Math.max(1, view.width - labelWidth)
  const width = visibleWidth * zoom
  return {
    origin,
    scale: width / (end - origin),
    left: Math.max(0, view.left - OVERSCAN_PX),
    // Render nothing until the viewport is measured: at that scale, a few pixels would span many runs.
    right: view.width === 0 ? 0 : Math.min(width, view.left + visibleWidth + OVERSCAN_PX),
    visibleWidth,
    width,
    /** The x position for the label of a period that began left of the visible area. */
    repeatLabelX: view.left === 0 ? 0 : view.left + SCROLL_STEP_PX,
  }
}

export interface TimePaneRowSizes extends TimePaneSizes {
  readonly spacingRange: readonly [min: number, max: number]
}

/** Returns the row spacing and total height for a pane. `reservedPx` is the height used by other content. */
export function fitRowSpacingToHeight(
  { axisHeight, spacingRange: [min, max] }: TimePaneRowSizes,
  rows: number,
  height: number,
  reservedPx = 0,
) {
  const fixedHeight = reservedPx + axisHeight
  const laneSpacing = Math.max(min, Math.min(max, Math.floor((height - fixedHeight) / Math.max(1, rows))))
  return { laneSpacing, height: rows * laneSpacing + fixedHeight, preferredHeight: rows * max + fixedHeight }
}

const MAX_LABEL_LINES = 2

/** Assigns each fault's label to a free row. If all `max` rows are taken, uses the row whose label ends first. */
export function assignFaultLabelRows(
  faults: readonly FaultBand[],
  scale: number,
  charWidth: number,
  max = MAX_LABEL_LINES,
): readonly number[] {
  const lines: { readonly labelEnd: number; readonly end: number }[] = []

  function chooseLine(from: number): number {
    const free = lines.findIndex(({ labelEnd, end }) => Math.max(labelEnd, end) <= from)
    if (free >= 0) return free
    if (lines.length < max) return lines.length

    const earliestEnd = Math.min(...lines.map(({ labelEnd }) => labelEnd))
    return lines.findIndex(({ labelEnd }) => labelEnd === earliestEnd)
  }

  return faults.map(({ from, to, text }) => {
    const line = chooseLine(from)
    const end = Math.max(to, lines[line]?.end ?? 0)
    lines[line] = { labelEnd: from + (text.length * charWidth + 24) / scale, end }
    return line
  })
}

const TOP_PADDING_PX = 6

export const getFaultHeaderHeight = (
  lines: readonly number[],
  { bandHeight }: TimePaneSizes,
  minLines: number,
): number => TOP_PADDING_PX + bandHeight * lines.reduce((count, line) => Math.max(count, line + 1), minLines)
