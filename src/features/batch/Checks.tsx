import type { ReactNode } from 'react'
import { VERDICT_VIOLATED, type OutcomeColumns } from '../../runtime/batch/outcome.ts'
import { countVerdicts, type VerdictCounts } from '../../runtime/batch/totals.ts'
import { translate } from '../../lib/i18n.ts'
import { Icon } from '../../ui/components/Icon.tsx'
import { Section } from '../../ui/components/Section.tsx'
import type { Workspace } from '../../ui/state/workspace.ts'
import { openRun } from './openRun.ts'
import type { Series } from './store.ts'
import { strings } from './texts.ts'
import { counted, countsText } from './strings.ts'

interface ChecksProps {
  readonly work: Workspace
  readonly series: readonly Series[]
  readonly names: OutcomeColumns
}

interface Row {
  readonly id: string
  readonly title: string
  /** The check's place among the names. */
  readonly place: number
  /** One for each series. */
  readonly counts: readonly VerdictCounts[]
}

/** How often each promise was kept. What broke comes first; what held everywhere, or was decided nowhere, is only named. */
export function Checks({ work, series, names }: ChecksProps) {
  const tallies = series.map(({ outcomes }) => countVerdicts(outcomes, names.checks.length))
  const rows = names.checks.map(({ id, title }, place): Row => {
    return { id, title, place, counts: tallies.flatMap((counts) => counts[place] ?? []) }
  })
  const isBroken = ({ counts }: Row) => counts.some(({ broke }) => broke > 0)
  const holds = ({ counts }: Row) => counts.every(({ broke, undecided }) => broke + undecided === 0)
  const isOpen = ({ counts }: Row) =>
    counts.some(({ undecided }) => undecided > 0) && counts.every(({ held, broke }) => held + broke === 0)
  const isMixed = (row: Row) => !isBroken(row) && !holds(row) && !isOpen(row)
  const listed = [...rows.filter(isBroken), ...rows.filter(isMixed)]
  const held = rows.filter(holds)
  const open = rows.filter(isOpen)
  return (
    <Section title={strings.howOften()}>
      <ul>
        {listed.map((row) => (
          <li key={row.id} className="mb-3">
            <h4 className="flex items-center gap-2 text-14 font-semibold">
              {isBroken(row) && (
                <span className="text-lost">
                  <Icon name="octagon" size={16} />
                </span>
              )}
              {translate(row.title)}
            </h4>
            {series.map((each, i) => (
              <Bar
                key={each.title}
                work={work}
                series={each}
                row={row}
                counts={row.counts[i] ?? { held: 0, broke: 0, undecided: 0 }}
                isAlone={series.length === 1}
              />
            ))}
          </li>
        ))}
      </ul>
      <Folded
        rows={held}
        sign={
          <span aria-hidden="true" className="font-bold text-committed">
            ✓
          </span>
        }
      >
        {listed.length + open.length === 0 ? strings.allHeld() : strings.someHeld({ count: held.length })}
      </Folded>
      <Folded rows={open} sign={<span aria-hidden="true">…</span>}>
        {strings.someOpen({ count: open.length })}
      </Folded>
    </Section>
  )
}

interface FoldedProps {
  readonly rows: readonly Row[]
  readonly sign: ReactNode
  readonly children: ReactNode
}

/** Of which there is nothing to see: only their names, on request. */
function Folded({ rows, sign, children }: FoldedProps) {
  if (rows.length === 0) return null
  return (
    <details className="text-14">
      <summary className="flex min-h-11 cursor-pointer items-center gap-2">
        {sign}
        <span className="underline decoration-1 underline-offset-4">{children}</span>
      </summary>
      <ul className="pb-1 ps-6 text-muted">
        {rows.map(({ id, title }) => (
          <li key={id}>{translate(title)}</li>
        ))}
      </ul>
    </details>
  )
}

interface BarProps {
  readonly work: Workspace
  readonly series: Series
  readonly row: Row
  readonly counts: VerdictCounts
  readonly isAlone: boolean
}

/** The runs as one bar; where some of them broke, it opens the first of those. */
function Bar({ work, series, row, counts, isAlone }: BarProps) {
  const { held, broke, undecided } = counts
  const all = held + broke + undecided
  const seed = series.outcomes.find(({ verdicts }) => verdicts[row.place] === VERDICT_VIOLATED)?.seed
  const share = (count: number) => `${(100 * count) / Math.max(all, 1)}%`
  const words = all === 0 ? strings.noneYet() : countsText(counts)
  const drawn = (
    <>
      {!isAlone && <span>{series.title}</span>}
      <span className="many-bar">
        <span className="many-broke" style={{ width: share(broke) }} hidden={broke === 0} />
        <span className="many-undecided" style={{ width: share(undecided) }} hidden={undecided === 0} />
      </span>
      <span className={`many-bar-words ${broke > 0 ? 'font-semibold' : 'text-muted'}`}>
        {broke > 0 ? countsText({ held: held + undecided, broke, undecided: 0 }) : words}
        {broke > 0 && undecided > 0 && (
          <span className="font-normal text-muted">, {strings.undecided(counted(undecided))}</span>
        )}
      </span>
    </>
  )
  const look = isAlone ? 'many-row' : 'many-row many-row-paired'
  if (seed === undefined) return <div className={look}>{drawn}</div>
  return (
    <button
      type="button"
      className={`${look} many-row-opens`}
      aria-label={strings.openBroken({
        promise: translate(row.title),
        series: series.within,
        counts: words,
        seed,
      })}
      title={strings.openSeed({ seed })}
      onClick={() => openRun(work, series, seed, row.id)}
    >
      {drawn}
    </button>
  )
}
