import type { Micros } from '#engine/simulator/protocol.ts'
import type { FlowChart, RateSeries } from '#engine/simulator/protocol/figures/flow.ts'
import { rectsOverlap, type Rect } from '../../layout/geometry.ts'
import { isPortraitStage, type StageViewport } from '../../layout/stage-sizes.ts'
import type { Figure, FigureCanvas, Mark, TextMark } from '../figure.ts'
import { boxPath, getTextRect, linePath } from '../marks.ts'
import { splitStage } from '../stage-split.ts'

const SECOND_US = 1_000_000
/** A plot below this width has fewer ticks, and its legend starts at the edge. */
const NARROW_PLOT_EM = 15
/** The top of the scale is a multiple of this rate, so that it rarely changes, or differs between compared runs. */
const RATE_STEP = 200

interface Plot extends Rect {
  readonly maxRate: number
  readonly getX: (at: Micros) => number
  readonly getY: (rate: number) => number
}

const split = (box: StageViewport) => splitStage(box, isPortraitStage(box) ? 0.6 : 0.58)

const isNarrow = ({ left, right }: Plot, em: number): boolean => right - left < NARROW_PLOT_EM * em

const formatLatest = ({ name, rates }: RateSeries): string => (rates.length > 0 ? `${name}: ${rates.at(-1)}/s` : name)

/** Adds a chart beside a flow, or below it on a narrow stage. */
export function withChart(flow: Figure, chart: FlowChart): Figure {
  const { placement } = flow
  return {
    ...flow,
    description: `${flow.description} ${formatLatest(chart.bars)}. ${formatLatest(chart.line)}.`,
    ...(placement && {
      placement: {
        key: `${placement.key} with chart`,
        layOut: (nodes, box, layOutGraph) => placement.layOut(nodes, split(box).graph, layOutGraph),
      },
    }),
    followsPlayhead: true,
    draw(canvas) {
      const { graph, rest } = split(canvas.box)
      return [...flow.draw({ ...canvas, box: graph }), ...drawChart(chart, rest, canvas)]
    },
  }
}

function drawChart(chart: FlowChart, area: Rect, canvas: FigureCanvas): readonly Mark[] {
  const em = canvas.sizes.small
  const plot = createPlot(chart, area, em)
  const legend = { x: isNarrow(plot, em) ? area.left : plot.left, sizePx: em, anchor: 'start', isBold: true } as const

  return [
    { ...legend, text: formatLatest(chart.bars), y: area.top + em, tone: 'committed' },
    { ...legend, text: formatLatest(chart.line), y: area.top + 2.3 * em, tone: 'warning' },
    ...drawAxes(chart, plot, em),
    ...drawSeries(chart, plot, em),
    ...drawEvents(chart, plot, canvas),
  ]
}

function createPlot({ from, intervalUs, intervalCount, bars, line }: FlowChart, area: Rect, em: number): Plot {
  const left = area.left + 2.6 * em
  const right = area.right - 1.2 * em
  const top = area.top + 4.4 * em
  const bottom = Math.max(top, area.bottom - 1.5 * em)
  const maxRate = RATE_STEP * Math.ceil(Math.max(1, ...bars.rates, ...line.rates) / RATE_STEP)

  const getX = (at: Micros) => left + (right - left) * Math.min(1, (at - from) / (intervalUs * intervalCount))
  const getY = (rate: number) => bottom - ((bottom - top) * rate) / maxRate
  return { left, right, top, bottom, maxRate, getX, getY }
}

function drawAxes({ from, intervalUs, intervalCount }: FlowChart, plot: Plot, em: number): readonly Mark[] {
  const label = { sizePx: em, tone: 'muted' } as const
  const marks: Mark[] = []

  for (const rate of [0, plot.maxRate]) {
    const y = plot.getY(rate)
    marks.push(
      { path: linePath({ x: plot.left, y }, { x: plot.right, y }), tone: 'line', strokePx: 1 },
      { ...label, text: String(rate), x: plot.left - 0.7 * em, y, anchor: 'end' },
    )
  }

  const to = from + intervalUs * intervalCount
  const tickUs = (isNarrow(plot, em) ? 5 : 2) * SECOND_US
  for (let at = Math.ceil(from / tickUs) * tickUs; at <= to; at += tickUs) {
    marks.push({ ...label, text: `${at / SECOND_US} s`, x: plot.getX(at), y: plot.bottom + 1.25 * em })
  }
  return marks
}

function drawSeries({ from, intervalUs, bars, line }: FlowChart, plot: Plot, em: number): readonly Mark[] {
  if (bars.rates.length === 0) return []

  const getEdge = (index: number) => plot.getX(from + index * intervalUs)
  const boxes = bars.rates.map((rate, i) =>
    boxPath({ left: getEdge(i + 0.1), right: getEdge(i + 0.9), top: plot.getY(rate), bottom: plot.bottom }, 0),
  )
  const steps = line.rates.flatMap((rate, i) => [i, i + 1].map((edge) => ({ x: getEdge(edge), y: plot.getY(rate) })))

  return [
    { path: boxes.join(''), fill: 'solid', tone: 'committed' },
    { path: linePath(...steps), strokePx: em * 0.16, tone: 'warning' },
  ]
}

/** Draws a line for each event. Its label goes to the left of the line, or else to the right, or is left out. */
function drawEvents({ events }: FlowChart, plot: Plot, { sizes, textWidth }: FigureCanvas): readonly Mark[] {
  const em = sizes.small
  const distinct = [...new Map(events.map((event) => [event.at, event])).values()]
  const labels: TextMark[] = []
  const fits = (label: TextMark) => {
    const rect = getTextRect(label, textWidth)
    const padded = { ...rect, left: rect.left - em / 4 }
    const isInside = rect.left >= plot.left - em / 2 && rect.right <= plot.right + em
    return isInside && !labels.some((other) => rectsOverlap(padded, getTextRect(other, textWidth)))
  }

  const lines = distinct.map(({ at, label: text }): Mark => {
    const x = plot.getX(at)
    const places = (['end', 'start'] as const).map((anchor) => ({
      text,
      anchor,
      x,
      y: plot.top - 0.7 * em,
      sizePx: em,
    }))
    labels.push(...places.filter(fits).slice(0, 1))
    return { path: linePath({ x, y: plot.top }, { x, y: plot.bottom }), strokePx: 1.2, isDashed: true }
  })
  return [...lines, ...labels]
}
