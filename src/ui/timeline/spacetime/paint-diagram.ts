import { LabelPlacer } from './label-placer.ts'
import { paintMessageArrows } from './paint-arrows.ts'
import { paintLanes } from './paint-lanes.ts'
import { paintNodeEvents } from './paint-events.ts'
import { labelPartitionSides, paintPartitions } from './paint-partitions.ts'
import type { DiagramDrawingBackend } from './diagram-pen.ts'
import type { SpaceTimePaintInput } from './paint-input.ts'
import { CanvasDrawingBackend } from './canvas-pen.ts'

/** Paints the whole diagram, back to front. Labels are drawn last; those placed first win overlaps. */
export function paintSpaceTimeDiagram(pen: DiagramDrawingBackend, input: SpaceTimePaintInput): void {
  const labels = new LabelPlacer()
  paintPartitions(pen, input)
  // In a dense view, paint arrows first so that they do not hide the lanes.
  if (input.isDense) paintMessageArrows(pen, input, labels)
  paintLanes(pen, input, labels)
  if (!input.isDense) paintMessageArrows(pen, input, labels)
  paintNodeEvents(pen, input, labels)
  labelPartitionSides(input, labels)
  labels.draw(pen, input.dirtyX)
}

/** Maximum distance by which labels and glyphs extend beyond their event. */
const OVERHANG_PX = 90

/** Paints the diagram on a canvas. During playback, repaints only the strip that may have changed. */
export class SpaceTimeCanvasPainter {
  private readonly canvas: HTMLCanvasElement
  private readonly context: CanvasRenderingContext2D
  private readonly pen: CanvasDrawingBackend
  private lastInput: SpaceTimePaintInput | undefined
  private signature: readonly unknown[] = []
  private oldestInFlightAt = Infinity
  private step = 0

  constructor(canvas: HTMLCanvasElement) {
    const context = canvas.getContext('2d')
    if (!context) throw new Error('canvas has no 2D context')
    this.canvas = canvas
    this.context = context
    this.pen = new CanvasDrawingBackend(context)
  }

  repaint(input: SpaceTimePaintInput, height: number): void {
    const { left, right } = input.coords
    const ratio = devicePixelRatio
    this.canvas.width = Math.round((right - left) * ratio)
    this.canvas.height = Math.round(height * ratio)
    this.paintFrom(left, input)
  }

  /** Paints what has changed since the last paint. The coordinates must be the same. */
  update(input: SpaceTimePaintInput): void {
    const previous = this.lastInput
    if (!previous || isUnchanged(previous, input, this.step)) return
    const isSame = getSignature(input).every((part, i) => part === this.signature[i])
    const { left, scale } = input.coords
    const since = Math.min(previous.now, this.oldestInFlightAt)
    this.paintFrom(isSame ? Math.max(left, Math.floor(since * scale) - OVERHANG_PX) : left, input)
  }

  private paintFrom(dirtyX: number, input: SpaceTimePaintInput): void {
    const { context, pen, canvas } = this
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

/** Returns true if there are no new events and time has advanced by less than a pixel. */
const isUnchanged = (
  previous: SpaceTimePaintInput,
  { now, coords, model }: SpaceTimePaintInput,
  step: number,
): boolean => model.step === step && Math.floor(previous.now * coords.scale) === Math.floor(now * coords.scale)

/** Returns the values that require a full repaint when they change. */
const getSignature = ({ model, writeRisks, isDense }: SpaceTimePaintInput): readonly unknown[] => [
  isDense,
  model.roleChanges,
  model.partitions,
  writeRisks,
]
