import { partitionPoint, groupBy } from '#lib/lists.ts'
import {
  estimateTextWidthPt,
  PAGE_WIDTH_PT,
  PHONE_WIDTH_PT,
  type FigureLayoutMode,
  type FigurePoint,
  type TextShape,
} from '#practice/figure/figure.ts'
import { measureWidestLabelPt } from '#practice/figure/elements.ts'
import { formatHistoryCall } from './calls.ts'
import { getOperationNames, type HistoryCase } from './notation.ts'

/**
 * The geometry of a history. `along` is the coordinate in the direction of time and `across` is the other one, so that
 * the same code draws time to the right and, on a phone, downwards.
 */

export const BAR_THICKNESS_PT = 16
const LINE_PT = 12
/** The space between the ends of the time axis and the first and last time. */
const AXIS_MARGIN_PT = 16

interface HistoryBar {
  readonly from: number
  readonly to: number
  readonly across: number
  readonly call: TextShape
  readonly name: TextShape
}

export interface HistoryLayout {
  readonly isVertical: boolean
  readonly width: number
  readonly height: number
  readonly axis: { readonly from: number; readonly to: number; readonly across: number }
  readonly rows: readonly { readonly across: number; readonly label: TextShape }[]
  readonly bars: readonly HistoryBar[]
  readonly ticks: readonly { readonly along: number; readonly label: TextShape }[]
  readonly isToScale: boolean
  readonly toPoint: (along: number, across: number) => FigurePoint
  /** In a history without times, the time of an operation is its position in the row, from 0. */
  readonly toAlong: (time: number) => number
  readonly toTime: (along: number) => number
}

/** Maps the ascending values `from` to `to`, and other values by linear interpolation. */
function interpolate(from: readonly number[], to: readonly number[], value: number): number {
  const i = Math.max(
    1,
    Math.min(
      from.length - 1,
      partitionPoint(from, (knot) => knot < value),
    ),
  )
  const [a = 0, b = 1] = from.slice(i - 1, i + 1)
  const [c = 0, d = 1] = to.slice(i - 1, i + 1)
  return c + ((value - a) / (b - a)) * (d - c)
}

/** Centres each label on its position, in the first line of text that has room for it. */
function stackLabels(labels: readonly { along: number; text: string }[], width: number) {
  const lineEnds: number[] = []
  const placed = labels.map(({ along, text }) => {
    const half = estimateTextWidthPt(text) / 2
    const x = Math.max(half + 1, Math.min(along, width - half - 1))
    const free = lineEnds.findIndex((end) => end + 4 <= x - half)
    const line = free < 0 ? lineEnds.length : free
    lineEnds[line] = x + half
    return { x, line, text }
  })
  return { placed, height: Math.max(1, lineEnds.length) * LINE_PT }
}

const toText = (text: string, at: FigurePoint, anchor: TextShape['anchor'] = 'middle'): TextShape => ({
  type: 'text',
  text,
  at,
  anchor,
})

export function layOutHistory(history: HistoryCase, layout: FigureLayoutMode): HistoryLayout {
  const { clients, operations, isTimed } = history
  const isVertical = layout === 'narrow'
  const names = getOperationNames(history)
  const byClient = groupBy(operations.entries(), ([, { client }]) => client)
  const rowItems = clients.map((_, client) =>
    (byClient.get(client) ?? []).map(([index, operation], position) => ({
      start: isTimed ? operation.start : position,
      end: isTimed ? operation.end : position,
      call: formatHistoryCall(operation),
      name: names[index] ?? '',
    })),
  )
  const times = [...new Set(rowItems.flat().flatMap(({ start, end }) => [start, end]))]
    .filter(Number.isFinite)
    .toSorted((a, b) => a - b)
  const first = times[0] ?? 0
  const last = times.at(-1) ?? 0
  const knots = isTimed
    ? [...times, ...(times.length === 1 ? [last + 1] : [])]
    : [-0.3, Math.max(last + 0.3, layout === 'print' ? 1 : 2.3)]
  const span = (knots.at(-1) ?? 1) - (knots[0] ?? first)

  const clientNames = clients.map(({ name }) => name)
  const axisStart = isVertical ? 24 : measureWidestLabelPt(clientNames, 10) + 12
  const isOpenEnded = operations.some(({ end }) => end === Infinity)
  const margins = 2 * AXIS_MARGIN_PT + (isOpenEnded ? 14 : 0)
  const available = PAGE_WIDTH_PT - 2 - axisStart - margins
  const length = isVertical
    ? Math.max(isTimed ? 240 : 0, (isTimed ? knots.length : span) * (isTimed ? 23 : 40))
    : isTimed
      ? Math.max(available, knots.length * 10)
      : Math.max(Math.min(available, span * 90), span * 22)
  const isToScale = !isTimed || knots.every((knot, i) => (knot - (knots[i - 1] ?? -Infinity)) / span >= 11 / length)
  const positions = knots.map(
    (knot, i) =>
      axisStart + AXIS_MARGIN_PT + length * (isToScale ? (knot - (knots[0] ?? 0)) / span : i / (knots.length - 1)),
  )
  const axisEnd = axisStart + length + margins
  const toAlong = (time: number) => (time === Infinity ? axisEnd - 8 : interpolate(knots, positions, time))
  const spans = rowItems.map((items) =>
    items.map((item) => ({ ...item, from: toAlong(item.start), to: toAlong(item.end) })),
  )
  const shownTimes = isTimed ? times : []
  const rows: HistoryLayout['rows'][number][] = []
  const bars: HistoryBar[] = []
  const addRow = (client: number, across: number, at: FigurePoint, anchor: TextShape['anchor']) =>
    rows.push({ across, label: { ...toText(clientNames[client] ?? '', at, anchor), size: 10, isBold: true } })
  const common = {
    isVertical,
    rows,
    bars,
    isToScale,
    toAlong,
    toTime: (along: number) => interpolate(positions, knots, along),
    toPoint: (along: number, across: number): FigurePoint => (isVertical ? [across, along] : [along, across]),
  }

  if (isVertical) {
    const axisAcross = isTimed ? measureWidestLabelPt(shownTimes.map(String)) + 8 : 0
    let left = axisAcross + 6
    let height = axisEnd + 4
    for (const [client, items] of spans.entries()) {
      const across = left + 15
      let labelEnd = 0
      addRow(client, across, [across - BAR_THICKNESS_PT / 2, 11], 'start')
      for (const { from, to, call, name } of items) {
        const x = across + BAR_THICKNESS_PT / 2 + 3
        const y = Math.max((from + to - LINE_PT) / 2, labelEnd)
        labelEnd = y + 2 * LINE_PT
        bars.push({
          from,
          to,
          across,
          call: toText(call, [x, y], 'start'),
          name: toText(name, [x, y + LINE_PT], 'start'),
        })
      }
      height = Math.max(height, labelEnd)
      const labels = measureWidestLabelPt(items.flatMap(({ call, name }) => [call, name]))
      const share = Math.min(90, (PHONE_WIDTH_PT - axisAcross - 36) / clients.length)
      left += Math.max(share, labels + 28, measureWidestLabelPt([clientNames[client] ?? ''], 10) + 10)
    }
    const ticks = shownTimes.map((time) => ({
      along: toAlong(time),
      label: toText(String(time), [axisAcross - 6, toAlong(time)], 'end'),
    }))
    return { ...common, width: left, height, ticks, axis: { from: axisStart, to: axisEnd, across: axisAcross } }
  }

  const width = Math.max(axisEnd + 2, measureWidestLabelPt(spans.flat().flatMap(({ call, name }) => [call, name])) + 4)
  let top = 4
  for (const [client, items] of spans.entries()) {
    const stack = (field: 'call' | 'name') =>
      stackLabels(
        items.map((item) => ({ along: (item.from + item.to) / 2, text: item[field] })),
        width,
      )
    const above = stack('call')
    const below = stack('name')
    const across = top + above.height + BAR_THICKNESS_PT / 2 + 1
    addRow(client, across, [axisStart - 8, across], 'end')
    for (const [i, { from, to }] of items.entries()) {
      const toLabel = ({ placed }: typeof above, side: number) => {
        const { x, line, text } = placed[i] as (typeof placed)[number]
        return toText(text, [x, across + side * (BAR_THICKNESS_PT / 2 + 1 + (line + 0.5) * LINE_PT)])
      }
      bars.push({ from, to, across, call: toLabel(above, -1), name: toLabel(below, 1) })
    }
    top = across + BAR_THICKNESS_PT / 2 + 1 + below.height + 8
  }
  const stacked = stackLabels(
    shownTimes.map((time) => ({ along: toAlong(time), text: String(time) })),
    width,
  )
  const ticks = stacked.placed.map(({ x, line, text }) => ({
    along: toAlong(Number(text)),
    label: toText(text, [x, top + 4 + (line + 0.5) * LINE_PT]),
  }))
  const height = isTimed ? top + 6 + stacked.height : top
  return { ...common, width, height, ticks, axis: { from: axisStart, to: axisEnd, across: top } }
}
