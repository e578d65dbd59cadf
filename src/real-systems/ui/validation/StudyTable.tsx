import type { StudyComparison } from '#real-systems/validation/comparison.ts'
import type { StudySeries } from '#real-systems/validation/study.ts'
import { isPublishedStudy, type ExperimentEntry } from './entries.ts'
import type { ExperimentProgress } from './store.ts'
import { formatTitleWithUnit, formatMeasuredValue, formatPublishedValue, formatTolerance } from './study-values.ts'

interface StudyTableProps {
  readonly entry: ExperimentEntry
  readonly series: StudySeries
  readonly rows: readonly StudyComparison[]
  /** The experiment's progress, or `undefined` if it has not been run. */
  readonly status: ExperimentProgress['status'] | undefined
  readonly canOpen: (row: StudyComparison) => boolean
  readonly onOpen: (row: StudyComparison) => void
}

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

function PointLabel({ row: { point, published }, onOpen }: { row: StudyComparison; onOpen: (() => void) | undefined }) {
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
}: { row: StudyComparison } & Pick<StudyTableProps, 'status'>) {
  const hasVerdict = status === 'done' && isMatch !== null
  return (
    <>
      <span className={status === 'done' ? 'font-semibold' : 'text-muted'}>
        {status ? formatMeasuredValue(actual) : 'not run'}
      </span>
      <span className="block text-13">
        {hasVerdict && (
          <>
            <MatchIcon isMatch={isMatch} /> {isMatch ? 'matches' : 'does not match'}
          </>
        )}
        {!hasVerdict && published.discrepancy && 'known mismatch'}
      </span>
    </>
  )
}

export const MatchIcon = ({ isMatch }: { isMatch: boolean }) => (
  <span aria-hidden="true" className={`font-bold ${isMatch ? 'text-committed' : 'text-lost'}`}>
    {isMatch ? '✓' : '≠'}
  </span>
)
