import type { StudyComparison } from '../../runtime/validation/compare.ts'
import type { Experiment } from '../../runtime/validation/study.ts'
import { translate } from '../../lib/i18n.ts'
import { LineChart } from '../batch/LineChart.tsx'
import type { LineChartPoint } from '../batch/chart-layout.ts'
import { inUnit, oursText, theirsText } from './wording.ts'
import { strings } from './strings.ts'

interface StudyCurveProps {
  readonly axis: Experiment['axis']
  /** Of one series. */
  readonly rows: readonly StudyComparison[]
  readonly onOpen: (row: StudyComparison) => void
}

/** Only of three points or more on an axis: a line between cases would stand for nothing. */
export function StudyCurve({ axis, rows, onOpen }: StudyCurveProps) {
  const [first] = rows
  if (!first || rows.length < 3 || axis.unit === undefined) return null
  return (
    <LineChart
      xLabel={inUnit(axis)}
      yLabel={inUnit(first.series)}
      ticks={rows.map(({ point: { label, x } }) => ({ label: translate(label), x }))}
      lines={[{ title: strings.ours(), points: rows.map(dotOf) }]}
      onSelect={({ step }) => onOpen(rows[step] ?? first)}
    />
  )
}

function dotOf({ point, actual: ours, published }: StudyComparison): LineChartPoint {
  const { value, tolerance, bound: at } = published
  return {
    amount: ours,
    // A bound has no band around it.
    published: { value, tolerance: typeof tolerance === 'number' && at === undefined ? tolerance : 0 },
    description: strings.dot({ point: translate(point.label), ours: oursText(ours), theirs: theirsText(published) }),
  }
}
