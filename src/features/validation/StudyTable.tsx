import type { StudyComparison } from '../../runtime/validation/compare.ts'
import type { StudySeries } from '../../runtime/validation/study.ts'
import { translate } from '../../lib/i18n.ts'
import { isPublishedStudy, type ValidationEntry } from './entries.ts'
import type { ExperimentState } from './store.ts'
import { formatTitleWithUnit, formatMeasuredValue, formatPublishedValue, formatTolerance } from './format.ts'
import { strings } from './strings.ts'

interface StudyTableProps {
  readonly entry: ValidationEntry
  readonly series: StudySeries
  readonly rows: readonly StudyComparison[]
  /** `undefined` if the experiment has not been run. */
  readonly status: ExperimentState['status'] | undefined
  readonly canOpen: (row: StudyComparison) => boolean
  readonly onOpen: (row: StudyComparison) => void
}

/** Shows the published and measured values of one series side by side. */
export function StudyTable({ entry, series, rows, status, canOpen, onOpen }: StudyTableProps) {
  return (
    <table className="w-full text-14 tabular-nums">
      <caption className="pb-1 text-start font-bold">{formatTitleWithUnit(series)}</caption>
      <thead className="text-13 text-muted">
        <tr className="*:py-1 *:font-normal">
          <th scope="col" className="text-start">
            {formatTitleWithUnit(entry.experiment.axis)}
          </th>
          <th scope="col" className="w-3/10 text-end">
            {isPublishedStudy(entry) && !series.isDerived ? strings.publishedColumn() : strings.expected()}
          </th>
          <th scope="col" className="w-3/10 text-end">
            {strings.measured()}
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.point.x} className="border-t border-line *:py-1">
            <th scope="row" className="text-start font-normal">
              <PointLabel row={row} onOpen={canOpen(row) ? () => onOpen(row) : undefined} />
            </th>
            <td className="ps-2 text-end">
              <span className="font-semibold">{formatPublishedValue(row.published)}</span>
              <span className="block text-13 text-muted">{formatTolerance(row.published)}</span>
            </td>
            <td className="ps-2 text-end">
              <MeasuredValue row={row} status={status} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function PointLabel({ row: { point, published }, onOpen }: { row: StudyComparison; onOpen: (() => void) | undefined }) {
  const label = translate(point.label)
  return (
    <>
      {onOpen ? (
        <button
          type="button"
          aria-label={strings.openRun({ point: label })}
          className="min-h-11 min-w-11 text-start underline decoration-border underline-offset-4 hover:decoration-ink"
          onClick={onOpen}
        >
          {label}
        </button>
      ) : (
        <span className="block min-h-11 content-center">{label}</span>
      )}
      {published.note && <span className="block text-13 text-muted">{translate(published.note)}</span>}
    </>
  )
}

/** Shows a measured value. The verdict waits for all runs, because the tolerance assumes the full sample. */
function MeasuredValue({
  row: { actual, isMatch, published },
  status,
}: { row: StudyComparison } & Pick<StudyTableProps, 'status'>) {
  const hasVerdict = status === 'done' && isMatch !== null
  return (
    <>
      <span className={status === 'done' ? 'font-semibold' : 'text-muted'}>
        {status ? formatMeasuredValue(actual) : strings.notRun()}
      </span>
      <span className="block text-13">
        {hasVerdict && (
          <>
            <MatchIcon isMatch={isMatch} /> {isMatch ? strings.matches() : strings.differs()}
          </>
        )}
        {!hasVerdict && published.discrepancy && strings.knownToDiffer()}
      </span>
    </>
  )
}

export const MatchIcon = ({ isMatch }: { isMatch: boolean }) => (
  <span aria-hidden="true" className={`font-bold ${isMatch ? 'text-committed' : 'text-lost'}`}>
    {isMatch ? '✓' : '≠'}
  </span>
)
