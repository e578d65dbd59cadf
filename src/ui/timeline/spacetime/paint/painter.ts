import { LabelPlacer } from './label-placer.ts'
import { paintMessageArrows } from './arrows.ts'
import { paintColumns } from './columns.ts'
import { paintLanes } from './lanes.ts'
import { paintNodeEvents, placeNoteLabels } from './events.ts'
import { labelPartitionSides, paintPartitions } from './partitions.ts'
import type { DiagramDrawingBackend } from './drawing-backend.ts'
import { lanesHaveRoomForLabels, type PaintInput } from './input.ts'
import { CanvasDrawingBackend } from './canvas-backend.ts'
import { getLaneY, getTimeX } from '../../../../view-model/scene/spacetime/coordinates.ts'
import { getNamedEvents } from '../../../../view-model/scene/spacetime/named-events.ts'

/** Paints the whole diagram, back to front. Labels are drawn last; those placed first win overlaps. */
export function paintSpaceTimeDiagram(pen: DiagramDrawingBackend, input: PaintInput): void {
  const { repeatLabelX: left, labelRight: right = input.coords.right, height, columns } = input.coords
  // In columns, a label keeps its place while the view scrolls.
  const labels = new LabelPlacer({
    ...(columns ? { left: 0, right: Infinity } : { left, right }),
    top: 0,
    bottom: height,
  })
  if (columns) paintColumns(pen, input, columns, labels)
  else placeNoteLabels(input, labels)
  paintPartitions(pen, input)
  // In a dense view, paint arrows first so that they do not hide the lanes.
  if (input.isDense) paintMessageArrows(pen, input, labels)
  paintLanes(pen, input, labels)
  if (!input.isDense) paintMessageArrows(pen, input, labels)
  paintCheckpointRollbacks(pen, input)
  paintNodeEvents(pen, input, labels)
  labelPartitionSides(input, labels)
  labels.draw(pen, input.dirtyX)
}

/** Maximum distance by which labels and glyphs extend beyond their event. */
const OVERHANG_PX = 240

/** Paints the diagram on a canvas. During playback, repaints only the strip that may have changed. */
export class SpaceTimePainter {
  private readonly context: CanvasRenderingContext2D
  private readonly pen: CanvasDrawingBackend
  private lastInput: PaintInput | undefined
  private signature: readonly unknown[] = []
  private oldestInFlightAt = Infinity
  private step = 0

  constructor(canvas: HTMLCanvasElement) {
    const context = canvas.getContext('2d')
    if (!context) throw new Error('canvas has no 2D context')
    this.context = context
    this.pen = new CanvasDrawingBackend(context)
  }

  repaint(input: PaintInput): void {
    const { left, right, height } = input.coords
    const ratio = devicePixelRatio
    this.context.canvas.width = Math.round((right - left) * ratio)
    this.context.canvas.height = Math.round(height * ratio)
    this.paintFrom(left, input)
  }

  /** Paints what has changed since the last paint. The coordinates must be the same. */
  update(input: PaintInput): void {
    const previous = this.lastInput
    const { left, scale } = input.coords
    if (!previous) return
    if (input.coords.columns) return this.paintFrom(left, input)
    // Skip the paint if there are no new events and time has advanced by less than a pixel.
    if (input.model.step === this.step && Math.floor(previous.now * scale) === Math.floor(input.now * scale)) return
    // A new event's label may displace others anywhere in the view.
    const mayMoveLabels = !input.isDense && lanesHaveRoomForLabels(input) && input.model.step !== this.step
    const isSame = !mayMoveLabels && getSignature(input).every((part, i) => part === this.signature[i])
    const since = Math.min(previous.now, this.oldestInFlightAt)
    this.paintFrom(isSame ? Math.max(left, Math.floor(since * scale) - OVERHANG_PX) : left, input)
  }

  private paintFrom(dirtyX: number, input: PaintInput): void {
    const { context, pen } = this
    const { canvas } = context
    const ratio = devicePixelRatio
    const { left } = input.coords
    context.setTransform(ratio, 0, 0, ratio, -left * ratio, 0)
    context.lineCap = 'round'
    context.lineJoin = 'round'
    context.save()
    context.beginPath()
    context.rect(dirtyX, 0, canvas.width, canvas.height)
    context.clip()
    context.clearRect(dirtyX, 0, canvas.width, canvas.height)
    paintSpaceTimeDiagram(pen, { ...input, dirtyX })
    context.restore()
    this.lastInput = input
    this.signature = getSignature(input)
    this.step = input.model.step
    this.oldestInFlightAt = input.model.arrows.openSince
  }
}

/** Returns the values that require a full repaint when they change. */
const getSignature = (input: PaintInput): readonly unknown[] => [
  input.isDense,
  input.model.roleChanges,
  input.model.partitions,
  input.writeRisks,
]

const HEAD_PX = 8

/** Paints each rollback as an arrow below the lane, back to the checkpoint that it restores. */
function paintCheckpointRollbacks(pen: DiagramDrawingBackend, input: PaintInput): void {
  const { model, coords, palette, fontSize } = input
  if (!lanesHaveRoomForLabels(input)) return
  const counts = new Map<string, number>()
  for (const { node, at, to } of getNamedEvents(model).rollbacks) {
    const count = counts.get(node) ?? 0
    counts.set(node, count + 1)
    const [x, end, laneY] = [getTimeX(coords, at, node), getTimeX(coords, to, node), getLaneY(coords, node) ?? 0]
    const y = laneY + fontSize * 2 + (count % 3) * HEAD_PX * 1.25
    const path = [
      { x, y: laneY },
      { x, y },
      { x: end + HEAD_PX, y },
    ]
    pen.lines([path], { color: palette.candidate, widthPx: 2, dash: [5, 5] })
    const head = [
      { x: end, y },
      { x: end + HEAD_PX, y: y - HEAD_PX / 2 },
      { x: end + HEAD_PX, y: y + HEAD_PX / 2 },
    ]
    pen.polygons([head], palette.candidate)
  }
}
