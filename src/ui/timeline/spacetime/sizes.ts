import { isEndlessRun } from '../../../core/engine/run/extension.ts'
import { msToMicros, type Micros } from '../../../core/engine/protocol.ts'
import type { RunPlan } from '../../../core/engine/plan.ts'
import { getMedianServerDelay } from '../../../view-model/scene/network/median-delay.ts'
import type { SpaceTimeDiagramModel } from '../../../view-model/scene/spacetime/diagram-model.ts'
import { getNodeName } from '../../../view-model/scene/text/format.ts'
import { LARGE_PANE_SIZES, DEFAULT_PANE_SIZES, type TimePaneRowSizes } from '../pane/time-axis.ts'

export const DEFAULT_SPACE_TIME_SIZES: TimePaneRowSizes = { ...DEFAULT_PANE_SIZES, spacingRange: [20, 46] }
export const LARGE_SPACE_TIME_SIZES: TimePaneRowSizes = { ...LARGE_PANE_SIZES, spacingRange: [30, 56] }

/** At full size, lanes are far enough apart for the labels of roles, events and messages. */
export const withFullSizeLanes = (sizes: TimePaneRowSizes): TimePaneRowSizes => ({
  ...sizes,
  spacingRange: [sizes.spacingRange[0], sizes.fontSize * 8],
})

/** As a page's main picture, the diagram has more room, and larger text on a wide screen. */
export function withMainSpaceTimeSizes(
  sizes: TimePaneRowSizes,
  longestName: number,
  isWide: boolean,
): TimePaneRowSizes {
  const fontSize = Math.max(isWide ? 16 : 13, sizes.fontSize)
  const labelWidth = Math.min(sizes.labelWidth, Math.round(fontSize * Math.max(4, 1.2 + 0.65 * longestName)))
  return { ...sizes, fontSize, labelWidth, spacingRange: [fontSize * (isWide ? 3.5 : 2.9), fontSize * 11] }
}

/** The width of a typical message arrow: at least enough to see its slant, and if possible enough for its label. */
const MIN_HOP_PX = 12
const LABELED_HOP_PX = 48
/** The labels get their space only if playback then takes at least this many seconds to cross the view. */
const MIN_SECONDS_IN_VIEW = 6
/** Browsers limit an element's width, and the user may zoom in further. */
const MAX_WIDTH_PX = 1_000_000

/** Returns the zoom at which messages are legible. The resulting scale does not depend on the run's length. */
export function getLegibleSpaceTimeZoom(plan: RunPlan, width: number): number {
  const hop = getMedianServerDelay(plan)
  if (hop <= 0 || width <= 0) return 1
  const labeled = Math.min(LABELED_HOP_PX / hop, width / msToMicros(MIN_SECONDS_IN_VIEW * plan.pace))
  const scale = Math.max(MIN_HOP_PX / hop, labeled)
  return Math.max(1, Math.min(MAX_WIDTH_PX, scale * plan.endsAt) / width)
}

/**
 * A main picture shrinks to show the whole run, as long as a typical message stays this wide. A sandbox leaves room for a
 * vector timestamp, and a scenario's questions need the whole picture.
 */
const MIN_MAIN_PICTURE_HOP_EM = { sandbox: 4, scenario: 1.9 }
/** A narrower view shows half as much time, and has smaller text. */
const NARROW_PX = 600
/** In a sandbox, the shown time grows by this many seconds of playback at once. */
const MAIN_PICTURE_STEP_SECONDS = 4

/** Returns the time that a main picture should show. It is the whole run, or in a sandbox the part played so far. */
export function getMainSpaceTimeDuration(plan: RunPlan, playedUntil: Micros): Micros {
  const step = msToMicros(MAIN_PICTURE_STEP_SECONDS * plan.pace)
  return isEndlessRun(plan) ? Math.max(2, Math.ceil((playedUntil * 1.1) / step)) * step : plan.endsAt
}

export function getMainSpaceTimeZoom(plan: RunPlan, width: number, span: Micros, fontSize: number): number {
  const { spanMs } = plan.scenario.stage ?? {}
  if (spanMs) return Math.max(1, plan.endsAt / msToMicros(spanMs * (width < NARROW_PX ? 0.5 : 1)))
  const hop = getMedianServerDelay(plan)
  if (hop <= 0 || width <= 0) return 1
  const scale = Math.max(
    width / span,
    (MIN_MAIN_PICTURE_HOP_EM[isEndlessRun(plan) ? 'sandbox' : 'scenario'] * fontSize) / hop,
  )
  return Math.max(1, Math.min(MAX_WIDTH_PX, scale * plan.endsAt) / width)
}

/** The number of columns that fit in the view, if the scenario names none and they stay legible. */
const DEFAULT_COLUMNS = 6
const COLUMN_WIDTH_EM = { min: 5, max: 15 }
const LANE_SPACING_EM = { min: 1.7, max: 13 }

/** Returns the sizes of a diagram with columns, in pixels. They depend on the view, and not on the run's length. */
export function getColumnSizes(
  { plan, lanes }: SpaceTimeDiagramModel,
  view: { readonly width: number; readonly height: number },
  isLargeText: boolean,
) {
  const clamp = (value: number, { min, max }: typeof COLUMN_WIDTH_EM) =>
    Math.min(max * fontSize, Math.max(min * fontSize, value))
  const fontSize = view.width < NARROW_PX ? 12 : isLargeText ? Math.round(view.width / 64) : 16
  const longestName = Math.max(...lanes.map((node) => getNodeName(plan, node).length))
  const labelWidth = Math.round(
    fontSize * Math.min(7, Math.max(view.width < NARROW_PX ? 4 : 5.8, 1.2 + 0.65 * longestName)),
  )
  const scale = clamp(
    (view.width - labelWidth - fontSize) / (plan.scenario.stage?.columns ?? DEFAULT_COLUMNS),
    COLUMN_WIDTH_EM,
  )
  // The headings are above the first lane, and labels may be below the last.
  const [top, bottom] = [fontSize * 4, fontSize * 2.4]
  const gaps = Math.max(1, lanes.length - 1)
  const laneSpacing = clamp(Math.floor((view.height - top - bottom) / gaps), LANE_SPACING_EM)
  const spare = Math.max(0, view.height - top - bottom - laneSpacing * gaps)
  const height = Math.floor(top + laneSpacing * gaps + bottom + spare)
  return { fontSize, labelWidth, scale, laneSpacing, firstLaneY: top + Math.floor(spare / 3), height }
}
