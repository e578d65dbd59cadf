import { lerpPoint, type Point } from '../../../../view-model/scene/layout/geometry.ts'
import { formatMessageLabel } from '../../../../view-model/scene/protocol-view-cache.ts'
import type { Column, ColumnLayout, Thread } from '../../../../view-model/scene/spacetime/columns.ts'
import {
  getColumnX,
  getEventX,
  getLaneY,
  getTimeRange,
  STEPS_WIDTH,
} from '../../../../view-model/scene/spacetime/coordinates.ts'
import { getColumnLabel } from '../../../../view-model/scene/spacetime/event-labels.ts'
import type { MessageArrow } from '../../../../view-model/scene/spacetime/message-arrows.ts'
import { formatDuration } from '../../../../view-model/scene/text/durations.ts'
import { getIdLabel, getNodeName } from '../../../../view-model/scene/text/format.ts'
import { textWidth, truncateToWidth } from '../../../stage/draw/svg/text-width.ts'
import { lineSegment, rectToPolygon, type DiagramDrawingBackend } from './drawing-backend.ts'
import { DIAGRAM_FADED_OPACITY, lanesHaveRoomForLabels, type PaintInput } from './input.ts'
import type { LabelPlacer } from './label-placer.ts'
import type { DiagramPalette } from './palette.ts'

export interface ArrowShape {
  readonly arrow: MessageArrow
  readonly points: readonly Point[]
  readonly isRoutine: boolean
  readonly color: string
}

export function getThreadColor(thread: Thread, palette: DiagramPalette): string {
  if (thread === 'byzantine') return palette.lost
  if (thread === 'none') return palette.muted
  return [palette.leader, palette.candidate, palette.committed, palette.client][thread % 4] as string
}

/** Paints the columns with their headings, highlights the newest, and places the labels on the lanes. */
export function paintColumns(
  pen: DiagramDrawingBackend,
  input: PaintInput,
  layout: ColumnLayout,
  labels: LabelPlacer,
): void {
  const { coords, palette, isExport } = input
  const current = isExport ? undefined : layout.columns.length - 1
  const [from] = getTimeRange(coords, coords.left, coords.right)
  for (let index = Math.max(0, layout.columnAt(from) - 2); getColumnX(coords, index) < coords.right; index++) {
    const column = layout.columns[index]
    if (!column) break
    const [left, right] = [getColumnX(coords, index), getColumnX(coords, index + 1)]
    if (index === current && column.headings.length > 0)
      pen.polygons([rectToPolygon({ left, right, top: 0, bottom: coords.height })], palette['leader-soft'])
    pen.lines([lineSegment(left, 0, left, coords.height)], { color: palette.line, widthPx: 1 })
    placeHeadings(input, labels, column, left, right - left)
  }
  if (!input.isDense) placeLaneLabels(input, labels)
}

const MAX_HEADINGS = 2

function placeHeadings(input: PaintInput, labels: LabelPlacer, column: Column, left: number, width: number): void {
  const { model, palette, fontSize } = input
  const { round, silence } = column
  const headings = column.headings.map(({ type, thread }) => ({
    text: getIdLabel(model.plan.protocol, 'messages', type),
    color: getThreadColor(thread, palette),
  }))
  const lines = round ? [{ text: round, color: palette.ink }] : headings.slice(0, MAX_HEADINGS)
  const last = lines.at(-1)
  if (lines[0] && lines.length > 1) lines[0].text += ','
  if (last && !round && headings.length > MAX_HEADINGS) last.text += ', …'
  if (silence !== undefined) lines.push({ text: `+${formatDuration(silence)}`, color: palette.muted })
  for (const [row, { text, color }] of lines.entries()) {
    const size = Math.max(MIN_FONT_PX, Math.min(fontSize, (fontSize * (width - 10)) / textWidth(text, fontSize)))
    const fitted = truncateToWidth(text, size, width - 8.5)
    // A number must not lose digits.
    if (silence !== undefined && fitted !== text) continue
    const at = { x: left + (width - textWidth(fitted, size)) / 2, y: fontSize * (1.3 + row * 1.15) }
    labels.place(fitted, [at], { fontSize: size, color, weight: silence === undefined ? 700 : 400 })
  }
}

const MIN_FONT_PX = 10

/** A label lies on the lane just after its step, where no arrow runs. Further labels follow it, or go below it. */
function placeLaneLabels(input: PaintInput, labels: LabelPlacer): void {
  const { model, coords, cone, palette } = input
  const fontSize = input.fontSize - 1
  const rowHeight = fontSize * 1.3
  const rows = [0, 1, 2].filter((row) => row * rowHeight < coords.laneSpacing * 0.7)
  for (const { event, node } of model.marksBetween(...getTimeRange(coords, coords.left, coords.right))) {
    const [stop, x, y] = [coords.columns?.stopOf(event.id), getEventX(coords, event), getLaneY(coords, node)]
    const label = stop ? getColumnLabel(event, model) : ''
    if (!stop || x === undefined || y === undefined || label === '') continue
    const stepsWidth = Math.max(14, STEPS_WIDTH * coords.scale)
    const start = getColumnX(coords, stop.column) + stop.progress * coords.scale + stepsWidth
    const room = coords.scale - stepsWidth
    const size = Math.max(MIN_FONT_PX, Math.min(fontSize, (fontSize * (room - 6)) / textWidth(label, fontSize)))
    const text = truncateToWidth(label, size, room + coords.scale * 0.3)
    const width = textWidth(text, size)
    const shifts = [0, ...[1, 2, 3, 4, 5, 6].map((i) => (i * room) / 8).filter((dx) => dx + width < room - 6)]
    const positions = rows.flatMap((row) =>
      shifts.map((dx) => ({ x: start + dx, y: y + size * 0.3 + row * rowHeight })),
    )
    const style = { fontSize: size, color: palette.ink, weight: 600, box: palette.line } as const
    labels.place(text, positions, style, cone?.relationOf(event.id) === 'concurrent' ? DIAGRAM_FADED_OPACITY * 3 : 1)
  }
}

/** Labels the arrows, unless a column's heading and its other labels already say the same. */
export function labelColumnArrows(input: PaintInput, labels: LabelPlacer, shapes: readonly ArrowShape[]): void {
  const { model, coords, cone, palette } = input
  const { plan } = model
  if (!lanesHaveRoomForLabels(input)) return
  const fontSize = input.fontSize - 1
  const placed = new Set<string>()
  // A traitor's messages get their labels first.
  const isLie = ({ arrow }: ArrowShape) => Number(coords.columns?.messages.get(arrow.id)?.thread === 'byzantine')
  for (const shape of shapes.toSorted((a, b) => isLie(b) - isLie(a))) {
    const { arrow, color } = shape
    const [from, to] = shape.points
    const index = coords.columns?.messages.get(arrow.id)?.from.column ?? 0
    const column = coords.columns?.columns[index]
    if (!from || !to || !column || (cone && !cone.includesArrow(arrow))) continue
    const full = formatMessageLabel(plan.protocol, arrow.message, (id) => getNodeName(plan, id))
    const name = getIdLabel(plan.protocol, 'messages', arrow.messageId.type)
    const values = withoutName(full, name)
    const isCryptic = values !== '' && values.length <= 8 && full.length <= 16
    const text = column.headings.length === 1 && !isCryptic ? values : full
    const keyIn = (at: number) => `${at} ${color} ${text}`
    // The phases of one request repeat the same values.
    const isRepeated = text.length > 4 && !isLie(shape) && placed.has(keyIn(index - 1))
    if (text === '' || isRepeated || placed.has(keyIn(index))) {
      placed.add(keyIn(index))
      continue
    }
    const fitted = truncateToWidth(text, fontSize, coords.scale * 1.3)
    const width = textWidth(fitted, fontSize)
    const rise = Math.abs(to.y - from.y)
    const isLost = arrow.end !== undefined && arrow.end.outcome !== 'arrived'
    const along = LABEL_STOPS.map((gaps) => (gaps * coords.laneSpacing) / rise)
      .filter((fraction) => fraction < 0.85)
      .map((fraction) => lerpPoint(from, to, fraction))
      .map(({ x, y }) => ({ x: Math.max(x - width / 2, getColumnX(coords, index) - 4), y }))
    const positions = (isLost ? [{ x: to.x + fontSize, y: to.y }] : along).map(({ x, y }) => ({
      x,
      y: y + fontSize * 0.3,
    }))
    if (labels.place(fitted, positions, { fontSize, color, weight: 600, halo: palette.bg })) placed.add(keyIn(index))
  }
}

/** Where a label may lie on its arrow, in distances between lanes from the sender. The middle of a gap is best. */
const LABEL_STOPS = [0.5, 1.5, 2.5, 0.32, 0.68, 1.32, 1.68]

/** `PREPARE(v0, #1, A)` under the heading PREPARE is `v0, #1, A`. */
function withoutName(text: string, name: string): string {
  if (!text.toLowerCase().startsWith(name.toLowerCase())) return text
  const rest = text.slice(name.length)
  return /^\((.*)\)$/.exec(rest)?.[1] ?? (/^($|[\s,:])/.test(rest) ? rest.replace(/^[\s,:]+/, '') : text)
}
