import type { PublishedValueComparison } from '../../runtime/validation/compare-with-published.ts'
import type { StudySeries } from '../../runtime/validation/study-types.ts'
import { isPublishedStudy, type ValidationPageEntry } from './experiment-entries.ts'
import type { ValidationExperimentProgress } from './store.ts'
import {
  formatTitleWithUnit,
  formatMeasuredValue,
  formatPublishedValue,
  formatTolerance,
} from './format-study-values.ts'

interface StudyTableProps {
  readonly entry: ValidationPageEntry
  readonly series: StudySeries
  readonly rows: readonly PublishedValueComparison[]
  /** The experiment's progress, or `undefined` if it has not been run. */
  readonly status: ValidationExperimentProgress['status'] | undefined
  readonly canOpen: (row: PublishedValueComparison) => boolean
  readonly onOpen: (row: PublishedValueComparison) => void
}

export function PublishedVsMeasuredTable({ entry, series, rows, status, canOpen, onOpen }: StudyTableProps) {
  return (
    <table className="w-full text-14 tabular-nums">
      <caption className="pb-1 text-start font-bold">{formatTitleWithUnit(series)}</caption>
      <thead className="text-13 text-muted">
        <tr className="*:py-1 *:font-normal">
          <th scope="col" className="text-start">
            {formatTitleWithUnit(entry.experiment.axis)}
          </th>
          <th scope="col" className="w-3/10 text-end">
            {isPublishedStudy(entry) && !series.isDerived ? 'Published' : 'Expected'}
          </th>
          <th scope="col" className="w-3/10 text-end">
            Faultline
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

function PointLabel({
  row: { point, published },
  onOpen,
}: {
  row: PublishedValueComparison
  onOpen: (() => void) | undefined
}) {
  const label = point.label
  return (
    <>
      {onOpen ? (
        <button
          type="button"
          aria-label={`${label}: open a run in the simulator`}
          className="min-h-11 min-w-11 text-start underline decoration-border underline-offset-4 hover:decoration-ink"
          onClick={onOpen}
        >
          {label}
        </button>
      ) : (
        <span className="block min-h-11 content-center">{label}</span>
      )}
      {published.note && <span className="block text-13 text-muted">{published.note}</span>}
    </>
  )
}

/** Shows a measured value. The verdict waits for all runs, because the tolerance assumes the full sample. */
function MeasuredValue({
  row: { actual, isMatch, published },
  status,
}: { row: PublishedValueComparison } & Pick<StudyTableProps, 'status'>) {
  const hasVerdict = status === 'done' && isMatch !== null
  return (
    <>
      <span className={status === 'done' ? 'font-semibold' : 'text-muted'}>
        {status ? formatMeasuredValue(actual) : 'not run'}
      </span>
      <span className="block text-13">
        {hasVerdict && (
          <>
            <CheckOrCrossIcon isMatch={isMatch} /> {isMatch ? 'matches' : 'does not match'}
          </>
        )}
        {!hasVerdict && published.discrepancy && 'known mismatch'}
      </span>
    </>
  )
}

export const CheckOrCrossIcon = ({ isMatch }: { isMatch: boolean }) => (
  <span aria-hidden="true" className={`font-bold ${isMatch ? 'text-committed' : 'text-lost'}`}>
    {isMatch ? '✓' : '≠'}
  </span>
)
