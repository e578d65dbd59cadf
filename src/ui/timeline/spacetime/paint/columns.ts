import { groupBy } from '../../../../lib/lists.ts'
import { clamp, lerpPoint, type Point } from '../../../../view-model/scene/layout/geometry.ts'
import { formatMessageLabel } from '../../../../view-model/scene/protocol-view-cache.ts'
import type { Column, ColumnLayout, Thread } from '../../../../view-model/scene/spacetime/columns.ts'
import { getColumnX, getLaneY, getStopX, getTimeRange } from '../../../../view-model/scene/spacetime/coordinates.ts'
import type { SpaceTimeEventMarker } from '../../../../view-model/scene/spacetime/diagram-model.ts'
import { getFigureLabel, getLabelKind } from '../../../../view-model/scene/spacetime/event-labels.ts'
import { MAX_HEADINGS } from '../../../../view-model/scene/spacetime/figure-layout.ts'
import type { MessageArrow } from '../../../../view-model/scene/spacetime/message-arrows.ts'
import { formatDuration } from '../../../../view-model/scene/text/durations.ts'
import { getIdLabel, getNodeName } from '../../../../view-model/scene/text/format.ts'
import { textWidth, truncateToWidth } from '../../../stage/draw/svg/text-width.ts'
import { lineSegment, rectToPolygon, type DiagramDrawingBackend } from './drawing-backend.ts'
import { DIAGRAM_FADED_OPACITY, lanesHaveRoomForLabels, type PaintInput } from './input.ts'
import { getLabelWidth, LINE_HEIGHT, type LabelPlacer } from './label-placer.ts'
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
  return [palette.leader, palette.candidate, palette.client, palette.committed][thread % 4] as string
}

/** Paints the columns with their headings, highlights the newest, and places the labels on the lanes. */
export function paintColumns(
  pen: DiagramDrawingBackend,
  input: PaintInput,
  layout: ColumnLayout,
  labels: LabelPlacer,
): void {
  const { coords, palette, isStill, preview } = input
  const newest = layout.columns.length - 1
  const [from] = getTimeRange(coords, coords.left, coords.right)
  // The preview has the same columns, with all their headings.
  const all = preview && preview.columns.columns.length > newest ? preview.columns : layout
  const xOf = (index: number) => getColumnX({ ...coords, columns: all }, index)
  for (let index = Math.max(0, layout.columnAt(from) - 2); xOf(index) < coords.right; index++) {
    const column = all.columns[index]
    if (!column) break
    const [left, right] = [xOf(index), xOf(index + 1)]
    if (index === newest && !isStill && layout.columns[index]?.headings.length)
      pen.polygons([rectToPolygon({ left, right, top: 0, bottom: coords.height })], palette['leader-soft'])
    pen.lines([lineSegment(left, 0, left, coords.height)], { color: palette.line, widthPx: 1 })
    placeHeadings(input, labels, column, layout.columns[index], { left, width: right - left })
  }
  if (input.isDense) return
  const marks = input.model.marksBetween(...getTimeRange(coords, coords.left, coords.right))
  const stopKey = ({ event, node }: SpaceTimeEventMarker) => `${node} ${layout.stopOf(event.id)?.column}`
  const isMidColumn = ({ event }: SpaceTimeEventMarker) => Boolean(layout.stopOf(event.id)?.progress)
  for (const group of groupBy(marks, stopKey).values()) {
    // What precedes a fault in the middle of a column is written above the lane, so that it does not seem to follow it.
    const [early, late] = [group.filter((mark) => !isMidColumn(mark)), group.filter(isMidColumn)]
    placeLaneLabels(input, labels, late, false)
    placeLaneLabels(input, labels, early, late.length > 0)
  }
}

const MIN_FONT_PX = 10
const NARROW_COLUMN_EM = 6.5

/** Fits a text into a width: by shrinking it a little, then by breaking it into lines, and last by truncating them. */
function fitText(text: string, fontSize: number, width: number): { readonly text: string; readonly size: number } {
  const minSize = Math.max(MIN_FONT_PX, fontSize * 0.82)
  const lines: string[] = []
  for (const word of text.split(/(?<=[ \n-])|(?=\()/)) {
    const line = `${lines.at(-1) ?? ''}${word}`
    if (lines.length > 0 && !lines.at(-1)?.endsWith('\n') && textWidth(line.trimEnd(), minSize) <= width)
      lines[lines.length - 1] = line
    else lines.push(word)
  }
  const wrapped = lines.map((line) => truncateToWidth(line.trimEnd(), MIN_FONT_PX, width * 1.7)).join('\n')
  return { text: wrapped, size: clamp((fontSize * width) / getLabelWidth(wrapped, fontSize), MIN_FONT_PX, fontSize) }
}

/** `shown` is the column as far as the run has come. The headings that it does not have yet are gray. */
function placeHeadings(
  { model, palette, fontSize }: PaintInput,
  labels: LabelPlacer,
  { round, silence, headings }: Column,
  shown: Column | undefined,
  { left, width }: { readonly left: number; readonly width: number },
): void {
  const types = headings.slice(0, MAX_HEADINGS).map(({ text, thread }, i) => ({
    thread,
    text: i < MAX_HEADINGS - 1 || headings.length === MAX_HEADINGS ? text : '…',
    color: !shown?.headings[i] ? palette.muted : thread === undefined ? palette.ink : getThreadColor(thread, palette),
  }))
  // Each request has one row, so that its phases read from left to right.
  const rows = [...groupBy(types, ({ thread }) => thread).values()].flatMap((group) => {
    const text = group.map((type) => type.text).join(', ')
    return textWidth(text, fontSize) < width ? { text, color: group[0]?.color ?? palette.ink } : group
  })
  const titles = round ? [{ text: round, color: shown ? palette.ink : palette.muted }] : rows
  if (silence !== undefined) titles.push({ text: `+${formatDuration(silence)}`, color: palette.muted })
  const isSecondRequest = !model.plan.scenario.stage?.colorsByType && rows.length === 1 && headings[0]?.thread === 1
  let y = fontSize * (1.35 + (isSecondRequest ? LINE_HEIGHT : 0))
  for (const { text: title, color } of titles) {
    const { text, size } = fitText(title, fontSize, width - 7)
    const x = left + (width - getLabelWidth(text, size)) / 2
    // A long word may reach into the next column's heading. It then takes the row below.
    const positions = [0, 1].map((row) => ({ x, y: y + row * fontSize * LINE_HEIGHT }))
    labels.place(text, positions, { fontSize: size, color, weight: silence === undefined ? 700 : 400 })
    y += text.split('\n').length * size * LINE_HEIGHT
  }
}

export function getPillStyle(kind: ReturnType<typeof getLabelKind>, palette: DiagramPalette) {
  if (kind === 'decisive') return { color: palette.bg, box: palette.ink, weight: 700 } as const
  if (kind === 'outcome') return { color: palette.committed, box: palette['committed-soft'], weight: 700 } as const
  return { color: palette.ink, box: palette.line, weight: 600 } as const
}

/** Places the labels of a node's steps in one column. They lie on the lane after the steps, in rows if they are many. */
function placeLaneLabels(
  input: PaintInput,
  labels: LabelPlacer,
  marks: readonly SpaceTimeEventMarker[],
  isRaised: boolean,
): void {
  const { model, coords, cone, palette } = input
  const fontSize = input.fontSize - 1
  const events = marks.map(({ event }) => event).filter(({ id }) => !model.bars.repeats.has(id))
  const stop = coords.columns?.stopOf(events.at(-1)?.id ?? -1)
  const y = getLaneY(coords, marks[0]?.node ?? '')
  if (!stop || y === undefined) return
  const gap = fontSize * 1.05
  const dotX = getStopX(coords, stop)
  const indent = fontSize * 1.1
  const space = Math.min(getColumnX(coords, stop.column + 1), coords.right) - dotX
  // In a narrow column, the labels lie beside the lane, where they can use the whole width.
  const isNarrow = coords.scale < fontSize * NARROW_COLUMN_EM && coords.laneSpacing > fontSize * 7 && !stop.progress
  const left = isNarrow ? getColumnX(coords, stop.column) + 5 : dotX + indent
  const room = isNarrow ? coords.scale - 6.5 : Math.max(space - indent - fontSize * 0.6, fontSize * 3.2)
  const shown = events.filter(
    (event, i) =>
      getLabelKind(event, model) !== 'state' ||
      events.slice(i + 1).every((later) => getLabelKind(later, model) !== 'state'),
  )

  const pills = []
  let [x, row] = [0, -1]
  for (const event of shown) {
    const lines = getFigureLabel(event, model).split('\n').filter(Boolean)
    for (const line of lines) {
      const { text, size } = fitText(line, fontSize, room)
      const [width, rows] = [getLabelWidth(text, size), text.split('\n').length]
      if (row < 0 || rows > 1 || x + width > room) [x, row] = [0, row + 1]
      pills.push({ event, text, size, x, row, kind: line === lines.at(-1) ? getLabelKind(event, model) : undefined })
      ;[x, row] = rows > 1 ? [room, row + rows - 1] : [x + width + gap, row]
    }
  }
  // If the rows do not fit between the lanes, the last ones matter most.
  const rowHeight = fontSize * 1.45
  const firstRow = Math.max(0, row + 1 - Math.max(1, Math.floor(coords.laneSpacing / rowHeight)))
  // Beside the lane, a single row is above the first lane and below any other. Several rows are on both sides.
  const singleRow = row + (y === coords.firstLaneY ? 0.8 : -0.8)
  const besideRow = row === firstRow ? singleRow : Math.floor((firstRow + row) / 2) + 0.5
  // Raised labels go below the lane if the headings are in their way.
  const laneRows = isRaised ? [row + 1, firstRow - 1] : [isNarrow ? besideRow : (firstRow + row) / 2]
  for (const pill of pills.filter((one) => one.row >= firstRow)) {
    const positions = laneRows.map((laneRow) => ({
      x: left + pill.x,
      y: y + pill.size * 0.32 + (pill.row - laneRow) * rowHeight,
    }))
    const opacity = cone?.relationOf(pill.event.id) === 'concurrent' ? DIAGRAM_FADED_OPACITY * 3 : 1
    labels.place(pill.text, positions, { fontSize: pill.size, ...getPillStyle(pill.kind, palette) }, opacity)
  }
}

/** Labels the arrows. A heading names their type, so a label has only the values, once for each column and color. */
export function labelColumnArrows(input: PaintInput, labels: LabelPlacer, shapes: readonly ArrowShape[]): void {
  const { model, coords, cone, palette } = input
  const { plan } = model
  if (!lanesHaveRoomForLabels(input)) return
  const fontSize = Math.max(MIN_FONT_PX, input.fontSize - 2)
  const placed = new Set<string>()
  // A traitor's messages get their labels first.
  const isLie = ({ arrow }: ArrowShape) => Number(coords.columns?.messages.get(arrow.id)?.thread === 'byzantine')
  for (const shape of shapes.toSorted((a, b) => isLie(b) - isLie(a))) {
    const { arrow, color } = shape
    const [from, to] = shape.points
    const message = coords.columns?.messages.get(arrow.id)
    const index = message?.from.column ?? 0
    const column = coords.columns?.columns[index]
    if (!from || !to || !column || (cone && !cone.includesArrow(arrow))) continue
    if (message?.heading && !isLie(shape)) continue
    const full = formatMessageLabel(plan.protocol, arrow.message, (id) => getNodeName(plan, id))
    const name = getIdLabel(plan.protocol, 'messages', arrow.messageId.type)
    const values = withoutName(full, name)
    const isCryptic = values !== '' && values.length <= 8 && textWidth(full, fontSize) < coords.scale * 1.1
    const text = column.headings.length === 1 && !isCryptic ? values : full
    // Where a color already tells the types apart, one label for each is enough.
    const subject = plan.scenario.stage?.colorsByType && text === full && values !== full ? name : text
    const keyIn = (at: number) => `${at} ${color} ${subject}`
    // The phases of one request repeat the same values.
    const isRepeated = text.length > 4 && !isLie(shape) && placed.has(keyIn(index - 1))
    if (text === '' || isRepeated || placed.has(keyIn(index))) {
      placed.add(keyIn(index))
      continue
    }
    const fitted = fitText(text, fontSize, coords.scale * 1.15)
    const width = getLabelWidth(fitted.text, fitted.size)
    const rise = Math.abs(to.y - from.y)
    const isLost = arrow.end !== undefined && arrow.end.outcome !== 'arrived'
    // On its arrow, a single letter would look struck through.
    const aside = width < fontSize ? fontSize * (0.6 + Math.min(1, (0.5 * (to.x - from.x)) / rise)) : 0
    const along = LABEL_STOPS.map((gaps) => (gaps * coords.laneSpacing) / rise)
      .filter((fraction) => fraction < 0.85)
      .map((fraction) => lerpPoint(from, to, fraction))
      .map(({ x, y }) => ({ x: Math.max(x + aside - width / 2, getColumnX(coords, index) - 4), y }))
    const positions = (isLost ? [{ x: to.x + fontSize, y: to.y }] : along).map(({ x, y }) => ({
      x,
      y: y + fitted.size * (0.9 - 0.6 * fitted.text.split('\n').length),
    }))
    const style = { fontSize: fitted.size, color, weight: 600, box: palette.bg } as const
    if (labels.place(fitted.text, positions, style)) placed.add(keyIn(index))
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
