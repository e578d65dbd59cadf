import type { StudyComparison } from '../../runtime/validation/compare.ts'
import type { Experiment } from '../../runtime/validation/study.ts'
import { translate } from '../../lib/i18n.ts'
import { Curve } from '../batch/Curve.tsx'
import type { Dot } from '../batch/drawing.ts'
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
    <Curve
      across={inUnit(axis)}
      upright={inUnit(first.series)}
      ticks={rows.map(({ point: { label, x } }) => ({ label: translate(label), x }))}
      lines={[{ title: strings.ours(), dots: rows.map(dotOf) }]}
      onChoose={({ step }) => onOpen(rows[step] ?? first)}
    />
  )
}

function dotOf({ point, actual: ours, published }: StudyComparison): Dot {
  const { value, tolerance, bound: at } = published
  return {
    amount: ours,
    // A bound has no band around it.
    published: { value, tolerance: typeof tolerance === 'number' && at === undefined ? tolerance : 0 },
    says: strings.dot({ point: translate(point.label), ours: oursText(ours), theirs: theirsText(published) }),
  }
}
