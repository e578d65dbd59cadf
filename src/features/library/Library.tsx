import { useEffect, useRef, useState, type KeyboardEvent, type ComponentType } from 'react'
import { flushSync } from 'react-dom'
import { scenarioCards } from '../../content/scenario-cards.ts'
import { translate } from '../../lib/i18n.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Icon } from '../../ui/components/Icon.tsx'
import { FullPageDialog } from '../../ui/components/FullPageDialog.tsx'
import { useOpener, usePlayer } from '../../ui/state/usePlayer.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { curriculumChapters } from '../lesson/curriculum.ts'
import { resetProgress, useProgress } from '../lesson/progress/store.ts'
import { Anomalies } from './anomalies/Anomalies.tsx'
import { anomalies } from './anomalies/grid.ts'
import { Chapters, idOf } from './Chapters.tsx'
import { isDone } from './completion.ts'
import { EssayCard } from './EssayCard.tsx'
import { SearchField, useFound } from './SearchField.tsx'
import { ScenarioGrid } from './ScenarioGrid.tsx'
import { strings } from './strings.ts'
import { FilePickerButton } from '../../ui/components/FilePickerButton.tsx'
import { getUrlsFromLab } from '../book/urls.ts'
import { enterWorkshop } from '../workshop/enter.ts'
import { courses, topics, type Course } from './syllabus.ts'
import { strings as termsSay, type GlossaryTerm } from '../lesson/glossary/glossary.ts'

interface LibraryProps {
  /** Lists the user's lectures and the ready-made ones. */
  readonly Lectures: ComponentType
  /** Lists the lectures that fit a course. */
  readonly CoursePlan: ComponentType<{ course: Course }>
}

/** All scenarios, as a picture book. */
export function Library({ Lectures, CoursePlan }: LibraryProps) {
  const close = () => useUi.getState().openDrawer(null)
  const player = usePlayer()
  useEffect(() => player.pause(), [player])
  const scenarios = useProgress((progress) => progress.scenarios)
  const field = useRef<HTMLInputElement>(null)
  const [query, setQuery] = useState('')
  const [filters, setFilters] = useState<Chosen>(new Set())
  const found = useFound(query)
  const isShown = (id: string) => (found?.cards.has(id) ?? true) && passes(filters, id, isDone(id, scenarios[id]))
  const open = curriculumChapters
    .map(({ title, cards }) => ({ title, cards: cards.filter(({ id }) => isShown(id)) }))
    .filter(({ cards }) => cards.length > 0)
  const count = open.reduce((sum, { cards }) => sum + cards.length, 0)
  const isSearching = found !== undefined || filters.size > 0

  const showAll = () => {
    setQuery('')
    setFilters(new Set())
    field.current?.focus()
  }
  /** A search ends there. */
  const goTo = (title: string) => {
    flushSync(() => setQuery(''))
    const chapter = document.getElementById(idOf(title))
    chapter?.scrollIntoView()
    chapter?.querySelector<HTMLElement>('[data-card]')?.focus({ preventScroll: true })
  }
  const onKeyDown = (event: KeyboardEvent<HTMLDialogElement>) => {
    const { key, currentTarget } = event
    const isMirrored = getComputedStyle(currentTarget).direction === 'rtl'
    const isSlash = key === '/' && document.activeElement !== field.current && useUi.getState().letterKeys
    const next = isSlash ? field.current : cardAfter(currentTarget, key, isMirrored)
    if (!next) return
    event.preventDefault()
    next.focus()
  }
  return (
    <FullPageDialog
      label={strings.library()}
      title={strings.library()}
      onClose={close}
      onKeyDown={onKeyDown}
      actions={
        <>
          <SearchField className="laptop:ms-38" field={field} query={query} onQuery={setQuery} />
          <Button aria-label={strings.close()} aria-keyshortcuts="Escape" onClick={close}>
            <Icon name="close" />
          </Button>
        </>
      }
    >
      <div className="shrink-0 laptop:flex">
        <div
          className={`shrink-0 border-line bg-panel laptop:sticky laptop:top-14 laptop:h-[calc(100dvh-3.5rem)] laptop:w-66 laptop:overflow-y-auto laptop:border-e laptop:p-3 ${isSearching ? 'max-laptop:hidden' : ''}`}
        >
          <Chapters open={open} isFound={found !== undefined} onChoose={goTo} />
          <OwnWork />
        </div>
        {/* The last chapter can come to the top, too. */}
        <div className="min-w-0 flex-1 px-4 pt-2 pb-6 laptop:px-6 laptop:pb-[45dvh]">
          <div className="items-center gap-4 tablet:flex">
            <Filters chosen={filters} onChoose={setFilters} />
            <output className="text-muted">{isSearching && strings.found({ count })}</output>
          </div>
          {found && <Meanings terms={found.terms} />}
          {isSearching && count === 0 && <NoneFound areHidden={found?.cards.size !== 0} onShowAll={showAll} />}
          {!isSearching && <Lectures />}
          {!isSearching && <ToBook />}
          {!isSearching && <ToWorkshop />}
          {!isSearching && <IsItTrue />}
          {!found && coursesIn(filters).map((course) => <CoursePlan key={course} course={course} />)}
          {found
            ? count > 0 && (
                <ScenarioGrid
                  title={strings[found.isNear ? 'nearest' : 'bestFirst']()}
                  cards={[...found.cards.keys()].filter(isShown).flatMap((id) => scenarioCards.get(id) ?? [])}
                  found={found.cards}
                />
              )
            : open.map(({ title, cards }) => (
                <ScenarioGrid
                  key={title}
                  id={idOf(title)}
                  title={translate(title)}
                  cards={cards}
                  first={!isSearching && <EssayCard chapter={title} />}
                >
                  {anomalies.every(({ id }) => cards.some((card) => card.id === id)) && <Anomalies />}
                </ScenarioGrid>
              ))}
          {!isSearching && Object.keys(scenarios).length > 0 && (
            <section className="pt-6">
              <h2 className="text-20 font-bold">{strings.progress()}</h2>
              <p className="text-muted">{strings.staysHere()}</p>
              <Button className="-ms-3" onClick={resetProgress}>
                {strings.forget()}
              </Button>
            </section>
          )}
        </div>
      </div>
    </FullPageDialog>
  )
}

const ToBook = () => (
  <p className="border-t border-line text-muted">
    <a
      href={getUrlsFromLab().contents}
      className="inline-flex min-h-11 items-center pe-3 font-semibold text-ink underline decoration-border underline-offset-4"
    >
      {strings.theBook()}
    </a>
    {strings.whatBookIs()}
  </p>
)

function ToWorkshop() {
  const opener = useOpener()
  return (
    <p className="border-t border-line text-muted">
      <Button
        className="-ms-3 text-ink underline decoration-border underline-offset-4"
        onClick={() => enterWorkshop(opener)}
      >
        {strings.workshop()}
      </Button>
      {strings.writeProtocol()}
    </p>
  )
}

const IsItTrue = () => (
  <p className="border-t border-line text-muted">
    <Button
      className="-ms-3 text-ink underline decoration-border underline-offset-4"
      onClick={() => useUi.getState().openDrawer('literature')}
    >
      {strings.isItTrue()}
    </Button>
    {strings.besidePapers()}
  </p>
)

interface NoneFoundProps {
  /** There are some, but for what is chosen to be shown only. */
  readonly areHidden: boolean
  readonly onShowAll: () => void
}

/** Nothing is left to be shown, and what can be done then. */
function NoneFound({ areHidden, onShowAll }: NoneFoundProps) {
  const openDrawer = useUi((ui) => ui.openDrawer)
  return (
    <section className="pt-6">
      <p className="text-18 font-bold">{areHidden ? strings.hidden() : strings.foundNone()}</p>
      <p className="-ms-3 flex flex-wrap pt-2">
        <Button onClick={onShowAll}>{strings.showAll()}</Button>
        {!areHidden && (
          // On a larger page it stands beside the search.
          <Button className="laptop:hidden" onClick={() => openDrawer('build')}>
            {strings.build()}
          </Button>
        )}
      </p>
    </section>
  )
}

/** What is in no chapter: scenarios, runs and histories of one's own. */
function OwnWork() {
  const openDrawer = useUi((ui) => ui.openDrawer)
  return (
    <section
      aria-label={strings.yourWork()}
      className="flex max-laptop:overflow-x-auto laptop:mt-3 laptop:flex-col laptop:items-start laptop:border-t laptop:border-line laptop:pt-3"
    >
      <Button onClick={() => openDrawer('build')}>{strings.build()}</Button>
      <Button onClick={() => openDrawer('saved')}>{strings.savedWork()}</Button>
      <FilePickerButton>{strings.checkFile()}</FilePickerButton>
      <p className="px-3 text-14 text-muted max-laptop:hidden">{strings.whatFiles()}</p>
    </section>
  )
}

type Filter = Course | 'notDone'
type Chosen = ReadonlySet<Filter>

interface FiltersProps {
  readonly chosen: Chosen
  readonly onChoose: (chosen: Chosen) => void
}

/** What is taught in a course, and what is left to do. */
function Filters({ chosen, onChoose }: FiltersProps) {
  const all: readonly Filter[] = ['notDone', ...courses]
  const toggle = (filter: Filter) => onChoose(new Set(all.filter((each) => chosen.has(each) !== (each === filter))))
  return (
    <fieldset className="-m-1 flex min-w-0 items-center overflow-x-auto p-1">
      {/* Floating, it stands in the row. */}
      <legend className="float-start shrink-0 pe-1 text-14 text-muted">{strings.filters()}</legend>
      {all.map((filter) => (
        <Button
          key={filter}
          className="text-14 aria-pressed:bg-ink aria-pressed:text-bg"
          aria-pressed={chosen.has(filter)}
          onClick={() => toggle(filter)}
        >
          {filter === 'notDone' ? strings.notDone() : translate(filter)}
        </Button>
      ))}
    </fieldset>
  )
}

const coursesIn = (chosen: Chosen): readonly Course[] => courses.filter((each) => chosen.has(each))

/** Of several courses, any; and what is done only if that is not to be left out. */
function passes(chosen: Chosen, id: string, done: boolean): boolean {
  if (chosen.has('notDone') && done) return false
  const wanted = [...chosen].filter((filter) => filter !== 'notDone')
  const taught: readonly Course[] = (scenarioCards.get(id)?.topics ?? []).flatMap(
    (topic) => topics[topic]?.courses ?? [],
  )
  return wanted.length === 0 || wanted.some((course) => taught.includes(course))
}

/** By arrows from card to card, as they stand on the page. */

const steps: Readonly<Record<string, 1 | -1>> = { ArrowRight: 1, ArrowLeft: -1, ArrowDown: 1, ArrowUp: -1 }

/** The card to which an arrow leads from what has the focus; undefined where the key is not for that. */
function cardAfter(page: Element, key: string, isMirrored: boolean): HTMLElement | undefined {
  const step = steps[key]
  const from = document.activeElement
  if (step === undefined || !from) return undefined
  const cards = [...page.querySelectorAll<HTMLElement>('[data-card]')]
  const at = cards.findIndex((card) => card === from)
  if (at < 0) return from === page || from.matches('[type=search]') ? firstInSight(cards) : undefined
  if (key === 'ArrowLeft' || key === 'ArrowRight') return cards[at + (isMirrored ? -step : step)]
  return inNextRow(cards, at, step)
}

const firstInSight = (cards: readonly HTMLElement[]) =>
  cards.find((card) => card.checkVisibility({ contentVisibilityAuto: true }) && card.getBoundingClientRect().top > 0)

/** The nearest one there; what is farther is not even laid out. */
function inNextRow(cards: readonly HTMLElement[], at: number, step: 1 | -1): HTMLElement | undefined {
  const here = cards[at]?.getBoundingClientRect()
  let row: number | undefined
  let nearest: { readonly card: HTMLElement; readonly far: number } | undefined
  for (const card of step > 0 ? cards.slice(at + 1) : cards.slice(0, at).toReversed()) {
    const { top, left } = card.getBoundingClientRect()
    if (!here || top === here.top) continue
    row ??= top
    if (top !== row) break
    const far = Math.abs(left - here.left)
    if (!nearest || far < nearest.far) nearest = { card, far }
  }
  return nearest?.card
}

/** What the glossary says of the words that were searched for. */
const Meanings = ({ terms }: { terms: readonly GlossaryTerm[] }) => (
  <dl>
    {terms.map((term) => (
      <div key={term} className="max-w-prose pt-4">
        <dt className="inline font-bold">{translate(term)}:</dt> <dd className="inline">{termsSay[term]()}</dd>
      </div>
    ))}
  </dl>
)
