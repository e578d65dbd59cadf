import type { TraceEvent } from '#engine/simulator/trace.ts'
import { getNowX, isHiddenAsRoutine } from '#visualizer/scene/spacetime/coordinates.ts'
import { hasSpaceTimeMarker } from '#visualizer/scene/spacetime/drawn-events.ts'
import { isWaitingMark } from '#visualizer/timeline/spacetime/highlight/paint.ts'
import { getArrowPoints, getVisibleArrows, type PaintInput } from '#visualizer/timeline/spacetime/paint/input.ts'
import { TIMER_STEPS } from '#visualizer/timeline/spacetime/paint/step.ts'

/** Maximum distance by which labels and glyphs extend beyond their event. */
export const OVERHANG_PX = 240

/** The values that a picture depends on. The model grows in place, so two inputs cannot be compared directly. */
export interface PictureState {
  /** The values that may change any part of the picture. */
  readonly settings: readonly unknown[]
  /** The shapes that change with time. */
  readonly motion: string
  readonly eventCount: number
}

export function getPictureState(input: PaintInput): PictureState {
  const { model, coords, palette, fontSize, preview, focus, highlight, cone, isDense } = input
  const view = [...Object.values(coords), palette, fontSize, isDense, input.mapHeight, JSON.stringify(input.handles)]
  const run = [model, model.roleChanges, model.partitions, preview]
  const highlights = [focus, highlight, cone, ...coords.lanes.map((node) => cone?.boundsOf(node).from)]
  return { settings: [...view, ...run, ...highlights], motion: describeMotion(input), eventCount: model.order.size }
}

export const hasSameSettings = (a: PictureState, b: PictureState): boolean =>
  a.settings.length === b.settings.length && a.settings.every((value, i) => value === b.settings[i])

/** Returns true if the picture of `input`, which has the state `after`, is within a pixel of the earlier one. */
export function isSamePicture(before: PictureState, after: PictureState, input: PaintInput): boolean {
  if (!hasSameSettings(before, after) || before.motion !== after.motion) return false
  return !input.model.trace.slice(before.eventCount, after.eventCount).some((event) => isDrawn(event, input))
}

function describeMotion(input: PaintInput): string {
  const { model, coords, now, highlight, timer } = input
  const nowX = Math.floor(Math.min(getNowX(coords, now), coords.right + OVERHANG_PX))
  // The lanes of the timeline's diagram end at the current time.
  if (!coords.isFigure) return `${nowX}`

  const openBars = model.bars.all.filter(({ end }) => !end || end.at > now)
  const hasOpenPartition = model.partitions.some(({ to }) => to > now)
  const reachesNow =
    openBars.length > 0 || hasOpenPartition || timer !== undefined || highlight?.marks.some(isWaitingMark)

  const inFlight = getVisibleArrows(input, now, now).filter(({ end }) => !end)
  const arrows = inFlight.flatMap((arrow) => {
    const points = getArrowPoints(arrow, input).map(({ x, y }) => [Math.floor(x), Math.floor(y)] as const)
    const isInView = points.some(([x]) => x <= coords.right + OVERHANG_PX)
    return isInView ? [[arrow.id, (arrow.heldAt ?? now) < now, points]] : []
  })
  const timerStep = timer && Math.ceil(timer.fractionLeft * TIMER_STEPS)
  return JSON.stringify([reachesNow && nowX, timerStep, model.bars.all.length, openBars.length, arrows])
}

/** Returns false for an event that adds nothing to the view, such as a hidden heartbeat. */
function isDrawn(event: TraceEvent, { model, coords }: PaintInput): boolean {
  if (event.kind === 'script') return true
  if (coords.columns) return coords.columns.stopOf(event.id) !== undefined
  if (!hasSpaceTimeMarker(event, model.plan.protocol)) return false

  // The end of a message changes its whole arrow, and a note may refer to earlier events.
  const start = ('send' in event && model.trace[event.send]) || event
  const isInView = start.kind === 'note' || start.at * coords.scale <= coords.right + OVERHANG_PX
  return isInView && !isHiddenAsRoutine(start, model, coords)
}
