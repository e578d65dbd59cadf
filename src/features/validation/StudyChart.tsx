import type { StudyComparison } from '../../runtime/validation/compare.ts'
import type { Experiment } from '../../runtime/validation/study.ts'
import { translate } from '../../lib/i18n.ts'
import { LineChart } from '../batch/LineChart.tsx'
import type { LineChartPoint } from '../batch/chart-layout.ts'
import { formatTitleWithUnit, formatMeasuredValue, formatPublishedValue } from './format.ts'
import { strings } from './strings.ts'

interface StudyChartProps {
  readonly axis: Experiment['axis']
  /** The comparisons of one series. */
  readonly rows: readonly StudyComparison[]
  readonly onOpen: (row: StudyComparison) => void
}

/** Plots a study's results against the published values. Needs a numeric axis and at least three points. */
export function StudyChart({ axis, rows, onOpen }: StudyChartProps) {
  const [first] = rows
  if (!first || rows.length < 3 || axis.unit === undefined) return null
  return (
    <LineChart
      xLabel={formatTitleWithUnit(axis)}
      yLabel={formatTitleWithUnit(first.series)}
      ticks={rows.map(({ point: { label, x } }) => ({ label: translate(label), x }))}
      lines={[{ title: strings.measured(), points: rows.map(toPoint) }]}
      onSelect={({ step }) => onOpen(rows[step] ?? first)}
    />
  )
}

function toPoint({ point, actual, published }: StudyComparison): LineChartPoint {
  const { value, tolerance, bound } = published
  return {
    amount: actual,
    // A one-sided bound has no tolerance band.
    published: { value, tolerance: typeof tolerance === 'number' && bound === undefined ? tolerance : 0 },
    description: strings.pointDescription({
      point: translate(point.label),
      ours: formatMeasuredValue(actual),
      theirs: formatPublishedValue(published),
    }),
  }
}
