import { isSchedulerMove } from '../../../../core/engine/network/scheduler-moves.ts'
import { isUnscriptedCrash, type TraceEvent } from '../../../../core/engine/trace.ts'
import { formatRequest } from '../../../../view-model/scene/text/requests.ts'
import type { Point } from '../../../../view-model/scene/layout/geometry.ts'
import {
  getEventX,
  getLaneY,
  getTimeRange,
  isHiddenAsRoutine,
} from '../../../../view-model/scene/spacetime/coordinates.ts'
import { getProtocolNoteLabel, getEventLabel } from '../../../../view-model/scene/spacetime/event-labels.ts'
import { findNamedEvent, getNamedEvents } from '../../../../view-model/scene/spacetime/named-events.ts'
import { textWidth } from '../../../stage/draw/svg/text-width.ts'
import type { LabelPlacer } from './label-placer.ts'
import { circle, type DiagramDrawingBackend } from './drawing-backend.ts'
import { DIAGRAM_FADED_OPACITY, getDiagramIconScale, lanesHaveRoomForLabels, type PaintInput } from './input.ts'

export function paintNodeEvents(pen: DiagramDrawingBackend, input: PaintInput, labels: LabelPlacer): void {
  const { model, coords, cone, palette, writeRisks, dirtyX, isDense } = input
  const hasLabels = !isDense && !coords.columns && lanesHaveRoomForLabels(input)
  // A label can extend into the dirty area from far to its left.
  const left = hasLabels || writeRisks.size > 0 ? coords.left : dirtyX
  for (const { event, node } of model.marksBetween(...getTimeRange(coords, left - 20, coords.right + 20))) {
    const [x, y] = [getEventX(coords, event), getLaneY(coords, node)]
    if (x === undefined || y === undefined || event.at > input.now) continue
    // The arrow or the timer's own symbol already shows a move of manual delivery.
    if (event.kind === 'script' && isSchedulerMove(model.plan, model.plan.script[event.line])) continue
    if (isDense && !isImportant(event, input)) continue
    if (event.id !== cone?.id && isHiddenAsRoutine(event, model, coords)) continue
    const relation = cone?.relationOf(event.id)
    const at = { x, y }
    pen.setOpacity(relation === 'concurrent' ? DIAGRAM_FADED_OPACITY : 1)
    paintEvent(pen, input, event, at, labels)
    if (hasLabels && relation !== 'concurrent') labelEvent(input, event, at, labels)
    if (cone?.id === event.id) pen.glyph(circle, at, 9, undefined, { color: palette.ink, widthPx: 2.5 })
  }
  pen.setOpacity(1)
}

/** Places the labels from the protocol's `laneLabels`: below the lane if there is room. A first line goes above it, and has priority. */
export function placeNoteLabels(input: PaintInput, labels: LabelPlacer): void {
  const { model, coords, cone, palette, fontSize, now } = input
  if (!model.plan.protocol.laneLabels || input.isDense || !lanesHaveRoomForLabels(input)) return
  const style = { fontSize, color: palette.ink, weight: 600, halo: palette.bg } as const
  const { left, right, scale } = coords
  const lines = [...model.marksBetween(left / scale, Math.min(now, right / scale))].flatMap(({ event, node }) => {
    const y = getLaneY(coords, node)
    const texts = y === undefined ? [] : getProtocolNoteLabel(event, model).split('\n')
    return texts.map((text, i) => ({ event, text, y: y ?? 0, isName: i < texts.length - 1 }))
  })
  // A second row of labels must not seem to belong to the next lane.
  const rowOffsets = coords.laneSpacing >= fontSize * 4.5 ? [fontSize * 1.15] : []
  for (const { event, text, y, isName } of lines.toSorted((a, b) => Number(b.isName) - Number(a.isName))) {
    if (text === '') continue
    const [x, width] = [event.at * scale, textWidth(text, fontSize)]
    const [below, above] = [y + fontSize * 1.35, y - fontSize * 0.85]
    const baselines = isName
      ? [above, ...rowOffsets.map((offset) => above - offset)]
      : [below, ...rowOffsets.map((offset) => below + offset), above]
    // A centered label is the easiest to match with its event.
    const positions = [x - width / 2, x, x - width].flatMap((start) =>
      baselines.map((baseline) => ({ x: start, y: baseline })),
    )
    labels.place(text, positions, style, cone?.relationOf(event.id) === 'concurrent' ? DIAGRAM_FADED_OPACITY * 3 : 1)
  }
}

function labelEvent(input: PaintInput, event: TraceEvent, { x, y }: Point, labels: LabelPlacer): void {
  const { model, palette, fontSize } = input
  const text = getEventLabel(event, model)
  if (text === '') return
  const [below, above] = [y + fontSize + 4, y - 8]
  const before = x - textWidth(text, fontSize) - 4
  const positions = [below, above].flatMap((baseline) => [x + 4, before].map((start) => ({ x: start, y: baseline })))
  labels.place(text, positions, { fontSize, color: palette.ink, weight: 400, halo: palette.bg })
}

function isImportant(event: TraceEvent, { writeRisks, cone }: PaintInput): boolean {
  if (event.id === cone?.id || event.kind === 'script') return true
  if (event.kind === 'note') return event.significance === 'surprising'
  return event.kind === 'return' && writeRisks.has(event.op)
}

function paintEvent(
  pen: DiagramDrawingBackend,
  input: PaintInput,
  event: TraceEvent,
  at: Point,
  labels: LabelPlacer,
): void {
  const { palette, writeRisks, model, fontSize } = input
  const { bg, ink, client, lost, muted } = palette
  const unit = getDiagramIconScale(input)
  const outline = (color: string) => ({ color, widthPx: 1.75 })
  const named = findNamedEvent(model, event.id)
  // One dot stands for the whole step of a named event. It is hollow once a rollback has undone the event.
  if (named?.id === event.id)
    return pen.glyph(circle, at, 4 * unit, getNamedEvents(model).undone.has(named) ? bg : ink, outline(ink))
  if (named) return
  // In columns, labels name the events, so every step is a dot.
  const isFault = event.kind === 'script' || isUnscriptedCrash(event)
  if (input.coords.columns && !isFault && !(event.kind === 'return' && writeRisks.has(event.op))) {
    if (event.kind !== 'deliver') pen.glyph(circle, at, 3 * unit, ink)
    return
  }
  switch (event.kind) {
    case 'timer':
      return pen.glyph(circle, at, 2.5 * unit, bg, { color: muted, widthPx: 1 })
    case 'note':
      if (isUnscriptedCrash(event)) return pen.glyph(cross, at, 5.5 * unit, undefined, { color: ink, widthPx: 3 })
      return pen.glyph(diamond, at, 4.5 * unit, event.significance === 'surprising' ? ink : bg, outline(ink))
    case 'call':
      return pen.glyph(square, at, 4 * unit, client)
    case 'return': {
      if (writeRisks.has(event.op) && event.outcome === 'ok') {
        pen.glyph(octagon, at, 8 * unit, lost, { color: bg, widthPx: 1.5 })
        const call = model.trace.find((other) => other.kind === 'call' && other.op.id === event.op)
        if (call?.kind !== 'call') return
        const text = `${formatRequest(call.op, model.plan)} acknowledged`
        const positions = [at.y - 6, at.y + fontSize + 3].map((y) => ({ x: at.x + 11 * unit, y }))
        labels.place(text, positions, { fontSize, color: lost, weight: 700, halo: bg })
        return
      }
      return pen.glyph(square, at, 4 * unit, bg, outline(event.outcome === 'ok' ? client : muted))
    }
    case 'script': {
      const kind = model.plan.script[event.line]?.do
      if (kind === 'crash' || kind === 'wipe' || kind === 'remove')
        return pen.glyph(cross, at, 5.5 * unit, undefined, { color: ink, widthPx: 3 })
      return pen.glyph(diamond, at, 4.5 * unit, bg, outline(ink))
    }
    default:
  }
}

/** SVG paths with radius 1, centered on (0, 0). */
const square = 'M-1,-1 H1 V1 H-1 Z'
const diamond = 'M0,-1.15 L1.15,0 L0,1.15 L-1.15,0 Z'
const cross = 'M-1,-1 L1,1 M-1,1 L1,-1'
const octagon = 'M-0.41,-1 H0.41 L1,-0.41 V0.41 L0.41,1 H-0.41 L-1,0.41 V-0.41 Z'
