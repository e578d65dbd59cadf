import { useMemo, useState, memo } from 'react'
import type { Plan } from '../../../core/engine/plan.ts'
import {
  findDuplicateSubmissions,
  type SubmissionRow,
  type SubmissionDuplicates,
} from '../../../runtime/exercise-grading/submissions.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Select } from '../../../ui/components/Select.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { downloadText, toSafeFileName } from '../../../ui/browser/download.ts'
import { copyToClipboard } from '../../../ui/browser/clipboard.ts'
import { useUi, type DrawerId } from '../../../ui/state/ui-store.ts'
import { translate } from '../../../lib/i18n.ts'
import { marksOf, sortedByName, accountOf } from './grades.ts'
import { tableToCsv, tableToHtml, tableToTsv } from '../../../ui/browser/table-export.ts'
import { strings } from './strings.ts'
import { openSharedLink } from '../../../ui/state/workspace.ts'
import { useOpener } from '../../../ui/state/usePlayer.ts'
import { isReached } from './grade.ts'

interface HandInListProps {
  readonly rows: readonly SubmissionRow[]
  /** The run of the exercise. */
  readonly given: Plan
  /** Where the list is shown: whoever has played a run comes back there. */
  readonly drawer: DrawerId
  readonly onClear?: () => void
}

/** What has become of all that was handed in, on the page and as a table. */
export function SubmissionTable({ rows, given, drawer, onClear }: HandInListProps) {
  const [isByName, setByName] = useState(false)
  const entries = useMemo(() => {
    const alike = findDuplicateSubmissions(rows)
    const all = rows.map((row, at) => ({ row, number: at + 1, alike: alike[at] ?? {} }))
    return isByName ? sortedByName(all) : all
  }, [rows, isByName])
  const count = {
    count: rows.length,
    reached: rows.filter(({ grade: judgement }) => isReached(judgement)).length,
    open: rows.filter(({ grade: judgement }) => !judgement).length,
  }
  const copy = async () => {
    const table = marksOf(entries, given)
    const isCopied = await copyToClipboard(tableToTsv(table), tableToHtml(table))
    useUi.getState().showToast({ text: isCopied ? strings.tableCopied() : strings.tableNotCopied() })
  }
  const save = () => {
    const name = toSafeFileName(strings.tableName({ title: translate(given.scenario.title) }), 'csv')
    downloadText(name, tableToCsv(marksOf(entries, given)), 'text/csv')
  }
  return (
    <>
      <div className="mt-5 flex flex-wrap items-center justify-between gap-x-4">
        <div className="min-w-0 flex-1 font-semibold tabular-nums">
          {/* Heard is how it ends, and not each step. */}
          <output>{count.open === 0 && strings.summary(count)}</output>
          {count.open > 0 && (
            <>
              <p>{strings.summaryOpen(count)}</p>
              <progress
                aria-label={strings.played()}
                className="mt-1 block h-2 w-full max-w-120 accent-ink"
                value={count.count - count.open}
                max={count.count}
              />
            </>
          )}
        </div>
        {onClear && (
          <Button variant="link" className="text-14" onClick={onClear}>
            {strings.clear()}
          </Button>
        )}
      </div>
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2 border-b border-line py-2">
        <Select
          label={strings.order()}
          options={[
            { id: '', title: strings.asTheyCame() },
            { id: 'name', title: strings.byName() },
          ]}
          value={isByName ? 'name' : ''}
          onChange={(order) => setByName(order === 'name')}
          className="me-auto max-tablet:w-full"
        />
        <Button variant="outline" className="text-14" onClick={() => void copy()}>
          <Icon name="copy" size={16} /> {strings.copyTable()}
        </Button>
        <Button variant="outline" className="text-14" onClick={save}>
          {strings.saveTable()}
        </Button>
      </div>
      <ol>
        {entries.map(({ row, number, alike }) => (
          <HandInRow key={row.link} row={row} number={number} {...alike} given={given} drawer={drawer} />
        ))}
      </ol>
    </>
  )
}

interface HandInRowProps extends SubmissionDuplicates, Pick<HandInListProps, 'drawer'> {
  readonly row: SubmissionRow
  /** From 1. */
  readonly number: number
  /** As the exercise gives it. */
  readonly given: Plan
}

const SHOWN = 12

/** Who has handed in what, and what became of it. Remembered: a list may have hundreds, and one is judged after the other. */
const HandInRow = memo(function HandInRow(props: HandInRowProps) {
  const { row, number, sameSolution: sameActs, sameName, given, drawer } = props
  const { link, grade: judgement } = row
  const opener = useOpener()
  const account = accountOf(row, { sameSolution: sameActs, sameName }, given)
  const { isReached: isDone, result, done, why, remarks } = account
  // By its beginning a link that is broken can be found where it came from.
  const name = account.name || (judgement?.kind === 'broken' ? `${link.slice(0, SHOWN)}…` : strings.noName())
  const play = () =>
    opener.workspace(async () => {
      const work = await openSharedLink(link)
      const toList = () => useUi.getState().openDrawer(drawer)
      work.player.seekToStart()
      work.player.play()
      useUi.getState().openDrawer(null)
      const text = why === '' ? name : strings.says({ name, why })
      return { ...work, notice: { text, actions: [{ label: strings.backToHandIns(), onClick: toList }] } }
    })
  return (
    <li className="flex items-start gap-3 border-b border-line py-3">
      <span className="w-7 shrink-0 text-end text-14 leading-6 text-muted tabular-nums">{number}</span>
      <div className="min-w-0 flex-1">
        <p className="flex flex-wrap items-baseline gap-x-3">
          {judgement && <span className="font-bold wrap-anywhere">{name}</span>}
          {judgement?.kind === 'judged' && (
            <span className="text-14 text-muted">{strings.faultsAdded({ count: judgement.changeCount.faults })}</span>
          )}
        </p>
        <p className={isDone ? 'font-semibold' : ''}>
          {isDone && '✓ '}
          {result}
        </p>
        {remarks.map((remark) => (
          <p key={remark} className="text-14 font-semibold">
            {remark}
          </p>
        ))}
        {done !== '' && <p className="text-14 text-muted wrap-anywhere">{done}</p>}
        {why !== '' && <p className="mt-1 wrap-anywhere">{why}</p>}
      </div>
      {judgement && judgement.kind !== 'broken' && (
        <Button variant="outline" className="text-14" aria-label={strings.playOf({ name })} onClick={() => void play()}>
          <Icon name="play" size={16} /> {strings.play()}
        </Button>
      )}
    </li>
  )
})
