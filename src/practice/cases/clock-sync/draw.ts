import { PAGE_WIDTH_PT, type Figure, type FigureLayoutMode, type FigureShape } from '#practice/figure/figure.ts'
import {
  createTargetStyler,
  drawFigureLabel,
  drawRuledTable,
  measureWidestLabelPt,
  type FigureLabelStyle,
} from '#practice/figure/elements.ts'
import type { WorksheetDisplayOptions } from '../case-kind.ts'
import {
  averageBerkeleyClocks,
  getNtpTimestampNames,
  getTypedTimes,
  hasClientTimes,
  computeOffsetAndDelay,
} from './solve.ts'
import type { ClockSyncCase, ClockSyncSolution } from './solve.ts'
import { createTimeFormat, formatReading } from './exact-time.ts'

const LINE_START_PT = 40
const MIN_WIDTH_PT = 256
const EXCHANGE_HEIGHT_PT = 92
const LINE_HEIGHT_PT = 13
const ANSWERS_WIDTH_PT = 150
const TABLE_ROW_HEIGHT_PT: Record<FigureLayoutMode, number> = { print: 15, wide: 21, narrow: 30 }

/** Draws the two lines and the two messages of an exchange. Positions are not to scale, as the clocks differ. */
export function drawClockSyncExchange(
  times: readonly string[],
  top: number,
  getStyle: (position: number, label: string) => FigureLabelStyle = () => ({}),
): Figure {
  const labels = getNtpTimestampNames(times).map((name, i) => `${name} = ${times[i]?.replace('-', '−')}`)
  const width = Math.max(MIN_WIDTH_PT, LINE_START_PT + 2 * measureWidestLabelPt(labels) + 30)
  const serverY = top + 22
  const clientY = top + 68
  const middle = (LINE_START_PT + width) / 2
  const half = times.length === 4 ? 14 : 0
  const t1 = [middle - 70, clientY] as const
  const t2 = [middle - half, serverY] as const
  const t3 = [middle + half, serverY] as const
  const t4 = [middle + 70, clientY] as const
  const labelled = labels.map((label, i) => {
    const side = !hasClientTimes(times) ? 0 : 2 * i < times.length - 1 ? -1 : 1
    if ((i === 0 && hasClientTimes(times)) || i === times.length - 1) {
      const x = middle + side * Math.min(70, (width - LINE_START_PT - measureWidestLabelPt([label])) / 2)
      return drawFigureLabel([x, clientY + 12], label, getStyle(i, label))
    }
    const anchor = half === 0 ? 'middle' : side < 0 ? 'end' : 'start'
    return drawFigureLabel([middle + (side * half) / 2, serverY - 12], label, { anchor, ...getStyle(i, label) })
  })
  const shapes: FigureShape[] = [
    ...(
      [
        ['Server', serverY],
        ['Client', clientY],
      ] as const
    ).flatMap(([name, y]): FigureShape[] => [
      drawFigureLabel([2, y], name, { anchor: 'start', isBold: true }),
      {
        type: 'line',
        points: [
          [LINE_START_PT, y],
          [width - 2, y],
        ],
        tone: 'muted',
      },
    ]),
    { type: 'line', points: [t1, [t2[0] - 2, t2[1] + 2]], hasArrow: true },
    { type: 'line', points: [t3, [t4[0] - 2, t4[1] - 2]], hasArrow: true },
    ...[t1, t2, t3, t4].map((center): FigureShape => ({ type: 'circle', center, radius: 2.2, fill: 'ink' })),
    ...labelled,
  ]
  return { width, height: top + EXCHANGE_HEIGHT_PT, shapes }
}

export function drawClockSyncCase(
  parsed: ClockSyncCase,
  solution: ClockSyncSolution | undefined,
  { layout, view }: WorksheetDisplayOptions,
): Figure {
  const { exchanges, minDelay, processing, readings, tolerance, toleranceFrom } = parsed
  const { duration, signed } = createTimeFormat(getTypedTimes(parsed))
  const parts: (readonly FigureShape[])[] = []
  let width = MIN_WIDTH_PT
  let bottom = 0
  const getStyle = createTargetStyler(layout, view['selected'])
  const addLines = (lines: readonly string[], left: number, top: number, style: FigureLabelStyle = {}) => {
    width = Math.max(width, left + measureWidestLabelPt(lines))
    parts.push(
      lines.map((text, i) =>
        drawFigureLabel([left, top + (i + 0.5) * LINE_HEIGHT_PT], text, { anchor: 'start', ...style }),
      ),
    )
  }
  const addCaption = (text: string) => {
    addLines([text], 2, bottom)
    bottom += LINE_HEIGHT_PT + 6
  }

  exchanges.forEach((times, i) => {
    const exchange = drawClockSyncExchange(times, bottom, (position, label) =>
      getStyle(`time ${i} ${position}`, `Exchange ${i + 1}, ${label}`),
    )
    const isBeside = layout !== 'narrow' && exchange.width + ANSWERS_WIDTH_PT <= PAGE_WIDTH_PT
    parts.push(exchange.shapes)
    width = Math.max(width, exchange.width + (isBeside && layout === 'wide' ? ANSWERS_WIDTH_PT : 0))
    if (solution) {
      const { delay, offset, error, bounds, setTo } = computeOffsetAndDelay(times, parsed)
      const lines = [
        `delay ${duration(delay)}${exchanges.length > 1 && solution.fields.exchanges[i]?.delay === solution.fields.exchanges[(solution.fields.best ?? 0) - 1]?.delay ? ' (least)' : ''}`,
        ...(hasClientTimes(times)
          ? [`offset ${signed(offset)}`, `bounds ${bounds.map(signed).join(' to ')}`]
          : [`new time ${formatReading(times[0] ?? '', setTo)}`, `error ± ${duration(error)}`]),
      ]
      addLines(lines, isBeside ? exchange.width + 12 : LINE_START_PT, isBeside ? bottom + 25 : exchange.height, {
        tone: 'right',
      })
    }
    bottom = exchange.height + (isBeside ? 4 : 3 * LINE_HEIGHT_PT + 10)
  })
  if (exchanges.length > 0 && minDelay !== '0') addCaption(`Minimum one-way delay: ${minDelay}`)
  if (processing !== '0') addCaption(`Processing time at the server: ${processing}`)

  const [coordinator] = readings
  if (coordinator) {
    addCaption(`Coordinator: ${coordinator.name}${tolerance === null ? '' : `. Tolerance: ${tolerance}`}`)
    if (tolerance !== null)
      addCaption(`Clocks are compared with ${toleranceFrom === 'group' ? 'each other' : 'the coordinator'}`)
    const { average, clocks } = averageBerkeleyClocks(parsed)
    const rows = clocks.map(({ name, adjustment, isIgnored }, i) => [
      name,
      readings[i]?.time.replace('-', '−') ?? '',
      ...(solution ? [isIgnored ? 'no' : 'yes', signed(adjustment)] : []),
    ])
    const header = ['clock', 'reading', ...(solution ? ['averaged', 'adjustment'] : [])]
    const table = drawRuledTable([header, ...rows], [2, bottom], TABLE_ROW_HEIGHT_PT[layout], (row, column) =>
      column === 1
        ? getStyle(`clock ${row - 1}`, `Reading of ${rows[row - 1]?.slice(0, 2).join(': ')}`)
        : column > 1
          ? { tone: 'right' }
          : {},
    )
    parts.push(table.shapes)
    width = Math.max(width, table.right + 2)
    if (solution)
      addLines([`Average: ${formatReading(coordinator.time, average)}`], 2, table.bottom + 6, {
        tone: 'right',
      })
    bottom = table.bottom + LINE_HEIGHT_PT + 8
  }
  return { width: Math.ceil(width), height: bottom, shapes: parts.flat() }
}
