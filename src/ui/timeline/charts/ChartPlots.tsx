import { memo, type ReactNode } from 'react'
import { getCallLatency, type CompletedCall } from '../../../view-model/scene/charts/time-bins.ts'
import type { TimeSeriesChartId } from './playhead-readouts.ts'
import {
  ThroughputChartRow,
  AvailabilityChartRow,
  LatencyChartRow,
  LeadershipChartRow,
  MessageRateChartRow,
  type PlotArea,
} from './ChartRows.tsx'
import type { ChartScales } from './chart-scales.ts'
import type { useChartSeries } from './useChartSeries.ts'

interface ChartPlotsProps {
  readonly series: ReturnType<typeof useChartSeries>
  readonly charts: readonly TimeSeriesChartId[]
  readonly scales: ChartScales
  readonly plot: PlotArea
  readonly topOf: (chart: number) => number
  readonly width: number
  readonly height: number
  /** An x that is always in view, where labels of intervals that began off screen are drawn. */
  readonly repeatLabelX: number
  readonly fontSize: number
}

export function ChartPlots({
  series,
  charts,
  scales,
  plot,
  topOf,
  width,
  height,
  repeatLabelX,
  fontSize,
}: ChartPlotsProps) {
  const { columns, calls, spreads, leadership, terms, frontierAt, selectedCall } = series
  const drawings: Readonly<Record<TimeSeriesChartId, ReactNode>> = {
    answered: <ThroughputChartRow columns={columns} plot={plot} maxRate={scales.maxRate} />,
    latency: (
      <>
        <LatencyChartRow calls={calls} spreads={spreads} plot={plot} yOf={scales.yOf} />
        {selectedCall && <SelectedCall call={selectedCall} plot={plot} yOf={scales.yOf} />}
      </>
    ),
    available: <AvailabilityChartRow columns={columns} plot={plot} />,
    leaderless: <LeadershipChartRow {...{ leadership, terms, plot, frontierAt, repeatLabelX, fontSize }} />,
    messages: (
      <MessageRateChartRow columns={columns} plot={plot} pxPerRate={scales.pxPerRate} baseline={scales.baseline} />
    ),
  }
  return (
    <svg aria-hidden="true" className="charts-plots" width={width} height={height}>
      <HatchPatterns />
      {charts.map((id, i) => (
        <g key={id} transform={`translate(0 ${topOf(i)})`}>
          <path className="charts-base" d={`M0 ${plot.height + 0.5}H${width}`} />
          {drawings[id]}
        </g>
      ))}
    </svg>
  )
}

/** Draws a ring at the selected call's response and a line back to its invocation. */
function SelectedCall({ call, plot, yOf }: { call: CompletedCall; plot: PlotArea; yOf: ChartScales['yOf'] }) {
  const y = yOf(getCallLatency(call))
  return (
    <>
      <path className="charts-wait" d={`M${call.calledAt * plot.scale} ${y}H${call.at * plot.scale}`} />
      <circle className="charts-chosen" cx={call.at * plot.scale} cy={y} r={6} />
    </>
  )
}

const HatchPatterns = memo(function HatchPatterns() {
  return (
    <defs>
      {['failed', 'gone'].map((kind) => (
        <pattern
          key={kind}
          id={`charts-hatch-${kind}`}
          className={`charts-hatch-${kind}`}
          width={4}
          height={4}
          patternUnits="userSpaceOnUse"
          patternTransform="rotate(45)"
        >
          <rect width={2} height={4} />
        </pattern>
      ))}
    </defs>
  )
})
