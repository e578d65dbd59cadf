import { useState, type KeyboardEvent } from 'react'
import { isLinearizabilityModel } from '../../core/checkers/history.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Icon } from '../../ui/components/Icon.tsx'
import type { Entry, Mark } from './examine.ts'
import { show, stop, type Opened } from './store.ts'
import { strings } from './texts.ts'

/** More would slow the page down; nobody scrolls further. */
const rowsAtOnce = 300

const looks = {
  violated: 'text-lost',
  holds: 'text-committed',
  undecided: 'text-muted',
  differs: 'text-ink',
} as const
type Sort = keyof typeof looks
const all = Object.keys(looks) as Sort[]

interface Row {
  readonly index: number
  readonly entry: Entry
  /** Empty until it is judged. */
  readonly sorts: readonly Sort[]
}

const rowsOf = ({ entries, marks }: Opened): readonly Row[] =>
  entries.map((entry, index) => ({ entry, index, sorts: sortsOf(entry, marks[index]) }))

function sortsOf({ expected }: Entry, mark: Mark | undefined): readonly Sort[] {
  if (!mark) return []
  if (mark.holds === null) return ['undecided']
  const verdict = mark.holds ? 'holds' : 'violated'
  const differs = isKnown(expected) && (expected === 'ok') !== mark.holds
  return differs ? [verdict, 'differs'] : [verdict]
}

const isKnown = (expected: Entry['expected']) => expected === 'ok' || expected === 'illegal'

/** The histories of a file that holds many, each with its verdict as soon as there is one. */
export function Histories({ opened }: { opened: Opened }) {
  const { entries, isMarking, shown } = opened
  const [only, setOnly] = useState<Sort | null>(null)
  const [most, setMost] = useState(rowsAtOnce)
  const rows = rowsOf(opened)
  const listed = only === null ? rows : rows.filter(({ sorts }) => sorts.includes(only))
  const count = (sort: Sort) => rows.filter(({ sorts }) => sorts.includes(sort)).length
  const inTab = listed.some(({ index }) => index === shown?.index) ? shown?.index : listed[0]?.index
  return (
    <section
      aria-label={strings.histories()}
      className="flex min-h-0 shrink-0 flex-col border-line bg-panel max-laptop:max-h-[42dvh] max-laptop:border-b laptop:w-76 laptop:border-e"
    >
      <div className="border-b border-line px-3 pt-2 pb-1">
        <div className="flex min-h-11 items-center justify-between">
          <output aria-busy={isMarking} className="px-2 text-14 text-muted">
            {countText(opened, count('differs'), count('undecided'))}
          </output>
          {isMarking && (
            <Button variant="link" className="text-14" onClick={stop}>
              {strings.stop()}
            </Button>
          )}
        </div>
        <div className="flex flex-wrap gap-x-1">
          {/* A count is also a filter. */}
          {all
            .filter((sort) => count(sort) > 0 || only === sort)
            .map((sort) => (
              <Button
                key={sort}
                variant="bare"
                aria-pressed={only === sort}
                onClick={() => setOnly(only === sort ? null : sort)}
                className={`text-14 font-bold aria-pressed:underline aria-pressed:decoration-2 aria-pressed:underline-offset-4 ${looks[sort]}`}
              >
                {countOf(sort, entries)({ count: count(sort) })}
              </Button>
            ))}
        </div>
      </div>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- arrows move among its buttons */}
      <ul className="min-h-0 flex-1 overflow-y-auto p-2" onKeyDown={moveFocus}>
        {listed.slice(0, most).map(({ entry, index, sorts }) => (
          <li key={index}>
            <button
              type="button"
              tabIndex={index === inTab ? 0 : -1}
              aria-current={index === shown?.index ? 'true' : undefined}
              onClick={() => void show(index)}
              className="flex min-h-11 w-full items-center gap-2.5 rounded-cell px-2 py-1 text-start text-14 outline-offset-[-3px] hover:bg-bg aria-[current]:bg-bg aria-[current]:font-semibold"
            >
              <Sign verdict={sorts[0]} />
              <span className="min-w-0 flex-1 [overflow-wrap:anywhere]">{entry.id}</span>
              {sorts.includes('differs') && <span className="font-semibold">{strings.differs()}</span>}
              <span className="text-13 font-normal whitespace-nowrap text-muted">
                {strings.calls({ count: entry.calls })}
              </span>
            </button>
          </li>
        ))}
        {listed.length > most && (
          <li>
            <Button className="w-full text-14" onClick={() => setMost(most + rowsAtOnce)}>
              {strings.showMore({ count: listed.length })}
            </Button>
          </li>
        )}
      </ul>
    </section>
  )
}

/** What a count of them says; of transactions it is not whether they have an order. */
function countOf(sort: Sort, entries: readonly Entry[]) {
  const isOtherCheck = entries.some(({ model }) => !isLinearizabilityModel(model))
  switch (sort) {
    case 'violated':
      return isOtherCheck ? strings.withViolation : strings.notLinearizable
    case 'holds':
      return isOtherCheck ? strings.without : strings.linearizable
    case 'undecided':
      return strings.undecided
    case 'differs':
      return strings.differing
  }
}

function countText({ entries, marks, isMarking }: Opened, differing: number, undecided: number): string {
  const judged = marks.length
  const count = entries.length
  if (isMarking) return strings.judgedSoFar({ judged, all: count })
  if (judged < count) return strings.judgedThenStopped({ judged, all: count })
  const isTold = entries.some(({ expected }) => isKnown(expected))
  if (isTold && differing > 0) return strings.someNotAsExpected({ count, differing })
  return isTold && undecided === 0 ? strings.allAsExpected({ count }) : strings.count({ count })
}

function Sign({ verdict }: { verdict: Sort | undefined }) {
  if (!verdict || verdict === 'differs') return <span className="sr-only">{strings.notJudgedYet()}</span>
  const { words, icon } = signs[verdict]
  return (
    <span className={looks[verdict]}>
      <Icon name={icon} size={16} />
      <span className="sr-only">{words()}</span>
    </span>
  )
}

const signs = {
  violated: { words: strings.isViolated, icon: 'octagon' },
  holds: { words: strings.isHeld, icon: 'check' },
  undecided: { words: strings.isUndecided, icon: 'more' },
} as const

function moveFocus(event: KeyboardEvent<HTMLUListElement>): void {
  const items = [...event.currentTarget.querySelectorAll<HTMLElement>('button')]
  const at = items.indexOf(document.activeElement as HTMLElement)
  const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: items.length - 1 }[event.key]
  if (to === undefined) return
  event.preventDefault()
  items[Math.max(0, Math.min(to, items.length - 1))]?.focus()
}
