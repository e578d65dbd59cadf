import type { StudyComparison } from '../../runtime/validation/compare.ts'
import type { StudySeries } from '../../runtime/validation/study.ts'
import { translate } from '../../lib/i18n.ts'
import { isPublished, type Entry } from './entries.ts'
import type { Playing } from './store.ts'
import { inUnit, oursText, theirsText, toleranceText } from './wording.ts'
import { strings } from './strings.ts'

interface TableProps {
  readonly entry: Entry
  readonly series: StudySeries
  readonly rows: readonly StudyComparison[]
  /** Undefined: it has not been played. */
  readonly status: Playing['status'] | undefined
  readonly canOpen: (row: StudyComparison) => boolean
  readonly onOpen: (row: StudyComparison) => void
}

/** One series: the source's numbers, and ours beside them. */
export function Table({ entry, series, rows, status, canOpen, onOpen }: TableProps) {
  return (
    <table className="w-full text-14 tabular-nums">
      <caption className="pb-1 text-start font-bold">{inUnit(series)}</caption>
      <thead className="text-13 text-muted">
        <tr className="*:py-1 *:font-normal">
          <th scope="col" className="text-start">
            {inUnit(entry.experiment.axis)}
          </th>
          <th scope="col" className="w-3/10 text-end">
            {isPublished(entry) && !series.isDerived ? strings.theirs() : strings.expected()}
          </th>
          <th scope="col" className="w-3/10 text-end">
            {strings.ours()}
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.point.x} className="border-t border-line *:py-1">
            <th scope="row" className="text-start font-normal">
              <Case row={row} onOpen={canOpen(row) ? () => onOpen(row) : undefined} />
            </th>
            <td className="ps-2 text-end">
              <span className="font-semibold">{theirsText(row.published)}</span>
              <span className="block text-13 text-muted">{toleranceText(row.published)}</span>
            </td>
            <td className="ps-2 text-end">
              <Ours row={row} status={status} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Case({ row: { point, published }, onOpen }: { row: StudyComparison; onOpen: (() => void) | undefined }) {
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

/** It is judged only when all runs are in: the tolerance was made for so many. */
function Ours({
  row: { actual: ours, isMatch, published },
  status,
}: { row: StudyComparison } & Pick<TableProps, 'status'>) {
  const isJudged = status === 'done' && isMatch !== null
  return (
    <>
      <span className={status === 'done' ? 'font-semibold' : 'text-muted'}>
        {status ? oursText(ours) : strings.notPlayed()}
      </span>
      <span className="block text-13">
        {isJudged && (
          <>
            <Sign isMatch={isMatch} /> {isMatch ? strings.matches() : strings.differs()}
          </>
        )}
        {!isJudged && published.discrepancy && strings.knownToDiffer()}
      </span>
    </>
  )
}

export const Sign = ({ isMatch }: { isMatch: boolean }) => (
  <span aria-hidden="true" className={`font-bold ${isMatch ? 'text-committed' : 'text-lost'}`}>
    {isMatch ? '✓' : '≠'}
  </span>
)
