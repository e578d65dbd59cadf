import { microsToMs } from '#core/engine/protocol.ts'
import { formatTime } from '#view-model/scene/text/format.ts'
import { getAxisTickInterval, getAxisTicks } from '../../pane/time-axis.ts'
import { LabelPlacer } from './label-placer.ts'
import { getAvoidedArrows, paintMessageArrows, paintPreviewArrows } from './arrows.ts'
import { paintBars, paintClockIntervals } from './bars.ts'
import { paintColumns } from './columns.ts'
import { paintCuts, paintRollbacks, paintViolation } from './cuts.ts'
import { paintLanes } from './lanes.ts'
import { paintNodeEvents, placeNoteLabels } from './events.ts'
import { labelPartitionSides, paintPartitions } from './partitions.ts'
import { lineSegment, type DiagramDrawingBackend } from './drawing-backend.ts'
import { lanesHaveRoomForLabels, type PaintInput } from './input.ts'
import { CanvasDrawingBackend } from './canvas-backend.ts'
import { getPictureState, hasSameSettings, isSamePicture, OVERHANG_PX, type PictureState } from './picture-state.ts'

/** Paints the whole diagram, back to front. Labels are drawn last; those placed first win overlaps. */
export function paintSpaceTimeDiagram(pen: DiagramDrawingBackend, input: PaintInput): void {
  const { repeatLabelX: left, labelRight: right = input.coords.right, height, columns, isFigure } = input.coords
  const labels = new LabelPlacer({ left, right, top: 0, bottom: height }, getAvoidedArrows(input))
  if (columns) paintColumns(pen, input, columns, labels)
  else {
    if (isFigure) paintTimeAxis(pen, input, labels)
    paintClockIntervals(pen, input, labels)
    placeNoteLabels(input, labels)
  }
  paintPartitions(pen, input)
  // In a dense view, paint arrows first so that they do not hide the lanes.
  if (input.isDense) paintMessageArrows(pen, input, labels)
  paintBars(pen, input, labels)
  paintLanes(pen, input, labels)
  paintPreviewArrows(pen, input)
  paintCuts(pen, input, labels)
  if (!input.isDense) paintMessageArrows(pen, input, labels)
  paintRollbacks(pen, input)
  paintNodeEvents(pen, input, labels)
  labelPartitionSides(input, labels)
  labels.draw(pen, input.dirtyX)
  paintViolation(pen, input)
}

/** Paints a figure's scale of real time along its top, and its playhead. */
function paintTimeAxis(pen: DiagramDrawingBackend, input: PaintInput, labels: LabelPlacer): void {
  const { model, coords, palette, fontSize, now, isStill } = input
  const { sandbox, stage } = model.plan.scenario
  const minGapPx = fontSize * 7
  for (const at of getAxisTicks({ ...coords, origin: 0 }, minGapPx)) {
    const x = at * coords.scale
    pen.lines([lineSegment(x, 0, x, fontSize * 1.5)], { color: palette.border, widthPx: 1 })
    // A sandbox's clocks read milliseconds, and so does the axis to which they are compared.
    const text =
      sandbox && stage?.clocks
        ? `${microsToMs(at)} ms`
        : formatTime(at, model.plan, getAxisTickInterval(coords.scale, minGapPx))
    labels.place(text, [{ x: x + 5, y: fontSize * 1.2 }], {
      fontSize: Math.max(10, fontSize - 4),
      color: palette.muted,
      weight: 400,
    })
  }
  const playhead = lineSegment(now * coords.scale, 0, now * coords.scale, coords.height)
  if (!isStill) pen.lines([playhead], { color: palette['leader-soft'], widthPx: 6 })
}

/** Paints the diagram on a canvas, unless the canvas already shows that picture. */
export class SpaceTimePainter {
  private readonly context: CanvasRenderingContext2D
  private readonly pen: CanvasDrawingBackend
  private state: PictureState | undefined
  /** The earliest time at which the picture can change without a new label. */
  private openSince = 0
  private isPatched = false

  constructor(canvas: HTMLCanvasElement) {
    const context = canvas.getContext('2d')
    if (!context) throw new Error('canvas has no 2D context')
    this.context = context
    this.pen = new CanvasDrawingBackend(context)
  }

  repaint(input: PaintInput): void {
    const before = this.state
    const after = (this.state = getPictureState(input))
    if (!before || this.isPatched || !isSamePicture(before, after, input)) this.paintFrom(input.coords.left, input)
  }

  /** Paints the next picture of playback. In the timeline, that is only the strip that may have changed. */
  update(input: PaintInput): void {
    const before = this.state
    if (!before) return
    const after = (this.state = getPictureState(input))
    if (isSamePicture(before, after, input)) return

    const { left, scale, isFigure } = input.coords
    // A new event's label may displace others anywhere in the view.
    const mayMoveLabels = !input.isDense && lanesHaveRoomForLabels(input) && after.eventCount !== before.eventCount
    const canPatch = !isFigure && !mayMoveLabels && hasSameSettings(before, after)
    this.paintFrom(canPatch ? Math.max(left, Math.floor(this.openSince * scale) - OVERHANG_PX) : left, input)
  }

  private paintFrom(dirtyX: number, input: PaintInput): void {
    const { context, pen } = this
    const { canvas } = context
    const { left, right, height } = input.coords
    const ratio = devicePixelRatio

    // Setting a size allocates a new bitmap, even if it is the same size.
    const size = { width: Math.round((right - left) * ratio), height: Math.round(height * ratio) }
    if (canvas.width !== size.width || canvas.height !== size.height) Object.assign(canvas, size)

    context.setTransform(ratio, 0, 0, ratio, -left * ratio, 0)
    context.lineCap = 'round'
    context.lineJoin = 'round'
    context.save()
    context.beginPath()
    context.rect(dirtyX, 0, canvas.width / ratio, canvas.height / ratio)
    context.clip()
    context.clearRect(dirtyX, 0, canvas.width / ratio, canvas.height / ratio)
    paintSpaceTimeDiagram(pen, { ...input, dirtyX })
    context.restore()

    this.openSince = Math.min(input.now, input.model.arrows.openSince)
    this.isPatched = dirtyX > left
  }
}
