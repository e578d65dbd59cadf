import { useEffect, useRef, useState, type KeyboardEvent, type ComponentType } from 'react'
import { flushSync } from 'react-dom'
import { scenarioCards } from '../../content/scenario-cards.ts'
import { translate } from '../../lib/i18n.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Icon } from '../../ui/components/Icon.tsx'
import { FullPageDialog } from '../../ui/components/FullPageDialog.tsx'
import { useWorkspaceOpener, usePlayer } from '../../ui/state/usePlayer.ts'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { curriculumChapters } from '../lesson/curriculum.ts'
import { resetLearnerProgress, useLearnerProgress } from '../lesson/progress/store.ts'
import { AnomalyTable } from './anomalies/AnomalyTable.tsx'
import { anomalyScenarios } from './anomalies/anomaly-matrix.ts'
import { LibraryNav, getChapterElementId } from './LibraryNav.tsx'
import { isScenarioDone } from './scenario-completion.ts'
import { EssayCard } from './EssayCard.tsx'
import { ScenarioSearchField, useScenarioSearch } from './ScenarioSearchField.tsx'
import { ScenarioGrid } from './ScenarioGrid.tsx'
import { strings } from './strings.ts'
import { FilePickerButton } from '../../ui/components/FilePickerButton.tsx'
import { getUrlsRelativeToLabPage } from '../book/urls.ts'
import { enterWorkshop } from '../workshop/enter-workshop.ts'
import { universityCourses, courseTopics, type UniversityCourse } from './syllabus.ts'
import { strings as glossary, type GlossaryTerm } from '../lesson/glossary/glossary.ts'

interface LibraryProps {
  /** Lists the user's lectures and the ready-made ones. */
  readonly Lectures: ComponentType
  /** Lists the lectures that fit a course. */
  readonly CoursePlan: ComponentType<{ course: UniversityCourse }>
}

/** The full-page scenario library, with search, filters and chapters. */
export function ScenarioLibraryPage({ Lectures, CoursePlan }: LibraryProps) {
  const close = () => useUiStore.getState().openDrawer(null)
  const player = usePlayer()
  useEffect(() => player.pause(), [player])
  const scenarios = useLearnerProgress((progress) => progress.scenarios)
  const searchRef = useRef<HTMLInputElement>(null)
  const [query, setQuery] = useState('')
  const [filters, setFilters] = useState<FilterSet>(new Set())
  const results = useScenarioSearch(query)
  const isShown = (id: string) =>
    (results?.cards.has(id) ?? true) && matchesFilters(filters, id, isScenarioDone(id, scenarios[id]))
  const visibleChapters = curriculumChapters
    .map(({ title, cards }) => ({ title, cards: cards.filter(({ id }) => isShown(id)) }))
    .filter(({ cards }) => cards.length > 0)
  const count = visibleChapters.reduce((sum, { cards }) => sum + cards.length, 0)
  const isSearching = results !== undefined || filters.size > 0

  const showAll = () => {
    setQuery('')
    setFilters(new Set())
    searchRef.current?.focus()
  }
  /** Clears the search, then scrolls to a chapter and focuses its first card. */
  const goToChapter = (title: string) => {
    flushSync(() => setQuery(''))
    const chapter = document.getElementById(getChapterElementId(title))
    chapter?.scrollIntoView()
    chapter?.querySelector<HTMLElement>('[data-card]')?.focus({ preventScroll: true })
  }
  const onKeyDown = (event: KeyboardEvent<HTMLDialogElement>) => {
    const { key, currentTarget } = event
    const isRtl = getComputedStyle(currentTarget).direction === 'rtl'
    const isSlash = key === '/' && document.activeElement !== searchRef.current && useUiStore.getState().letterKeys
    const next = isSlash ? searchRef.current : findNextCard(currentTarget, key, isRtl)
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
          <ScenarioSearchField className="laptop:ms-38" inputRef={searchRef} query={query} onChange={setQuery} />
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
          <LibraryNav visible={visibleChapters} isSearching={results !== undefined} onSelect={goToChapter} />
          <UserWorkLinks />
        </div>
        {/* The bottom padding lets the last chapter scroll to the top. */}
        <div className="min-w-0 flex-1 px-4 pt-2 pb-6 laptop:px-6 laptop:pb-[45dvh]">
          <div className="items-center gap-4 tablet:flex">
            <Filters selected={filters} onChange={setFilters} />
            <output className="text-muted">{isSearching && strings.found({ count })}</output>
          </div>
          {results && <Definitions terms={results.terms} />}
          {isSearching && count === 0 && <EmptyResults isFilteredOut={results?.cards.size !== 0} onShowAll={showAll} />}
          {!isSearching && <Lectures />}
          {!isSearching && <BookLink />}
          {!isSearching && <WorkshopLink />}
          {!isSearching && <ValidationLink />}
          {!results && getSelectedCourses(filters).map((course) => <CoursePlan key={course} course={course} />)}
          {results
            ? count > 0 && (
                <ScenarioGrid
                  title={strings[results.isApproximate ? 'nearest' : 'bestFirst']()}
                  cards={[...results.cards.keys()].filter(isShown).flatMap((id) => scenarioCards.get(id) ?? [])}
                  matches={results.cards}
                />
              )
            : visibleChapters.map(({ title, cards }) => (
                <ScenarioGrid
                  key={title}
                  id={getChapterElementId(title)}
                  title={translate(title)}
                  cards={cards}
                  leadingCard={!isSearching && <EssayCard chapter={title} />}
                >
                  {anomalyScenarios.every(({ id }) => cards.some((card) => card.id === id)) && <AnomalyTable />}
                </ScenarioGrid>
              ))}
          {!isSearching && Object.keys(scenarios).length > 0 && (
            <section className="pt-6">
              <h2 className="text-20 font-bold">{strings.progress()}</h2>
              <p className="text-muted">{strings.progressIsLocal()}</p>
              <Button className="-ms-3" onClick={resetLearnerProgress}>
                {strings.resetProgress()}
              </Button>
            </section>
          )}
        </div>
      </div>
    </FullPageDialog>
  )
}

const BookLink = () => (
  <p className="border-t border-line text-muted">
    <a
      href={getUrlsRelativeToLabPage().contents}
      className="inline-flex min-h-11 items-center pe-3 font-semibold text-ink underline decoration-border underline-offset-4"
    >
      {strings.theBook()}
    </a>
    {strings.bookDescription()}
  </p>
)

const PageLink = ({ title, hint, onOpen }: { title: string; hint: string; onOpen: () => void }) => (
  <p className="border-t border-line text-muted">
    <Button className="-ms-3 text-ink underline decoration-border underline-offset-4" onClick={onOpen}>
      {title}
    </Button>
    {hint}
  </p>
)

function WorkshopLink() {
  const opener = useWorkspaceOpener()
  return <PageLink title={strings.workshop()} hint={strings.writeProtocol()} onOpen={() => enterWorkshop(opener)} />
}

function ValidationLink() {
  const open = () => useUiStore.getState().openDrawer('literature')
  return <PageLink title={strings.validation()} hint={strings.validationHint()} onOpen={open} />
}

interface EmptyResultsProps {
  /** Whether there are matches, but the filters hide all of them. */
  readonly isFilteredOut: boolean
  readonly onShowAll: () => void
}

function EmptyResults({ isFilteredOut, onShowAll }: EmptyResultsProps) {
  const openDrawer = useUiStore((ui) => ui.openDrawer)
  return (
    <section className="pt-6">
      <p className="text-18 font-bold">{isFilteredOut ? strings.allFilteredOut() : strings.noResults()}</p>
      <p className="-ms-3 flex flex-wrap pt-2">
        <Button onClick={onShowAll}>{strings.showAll()}</Button>
        {!isFilteredOut && (
          // On larger screens the sidebar already has this button.
          <Button className="laptop:hidden" onClick={() => openDrawer('build')}>
            {strings.build()}
          </Button>
        )}
      </p>
    </section>
  )
}

/** Buttons for the user's own scenarios, saved work and history files. */
function UserWorkLinks() {
  const openDrawer = useUiStore((ui) => ui.openDrawer)
  return (
    <section
      aria-label={strings.yourWork()}
      className="flex max-laptop:overflow-x-auto laptop:mt-3 laptop:flex-col laptop:items-start laptop:border-t laptop:border-line laptop:pt-3"
    >
      <Button onClick={() => openDrawer('build')}>{strings.build()}</Button>
      <Button onClick={() => openDrawer('saved')}>{strings.savedWork()}</Button>
      <FilePickerButton>{strings.checkFile()}</FilePickerButton>
      <p className="px-3 text-14 text-muted max-laptop:hidden">{strings.checkFileHint()}</p>
    </section>
  )
}

type Filter = UniversityCourse | 'notDone'
type FilterSet = ReadonlySet<Filter>

interface FiltersProps {
  readonly selected: FilterSet
  readonly onChange: (selected: FilterSet) => void
}

/** Toggle buttons that filter scenarios by course and by completion. */
function Filters({ selected, onChange }: FiltersProps) {
  const options: readonly Filter[] = ['notDone', ...universityCourses]
  const toggle = (filter: Filter) =>
    onChange(new Set(options.filter((option) => selected.has(option) !== (option === filter))))
  return (
    <fieldset className="-m-1 flex min-w-0 items-center overflow-x-auto p-1">
      {/* Floating the legend keeps it in the row. */}
      <legend className="float-start shrink-0 pe-1 text-14 text-muted">{strings.filters()}</legend>
      {options.map((filter) => (
        <Button
          key={filter}
          className="text-14 aria-pressed:bg-ink aria-pressed:text-bg"
          aria-pressed={selected.has(filter)}
          onClick={() => toggle(filter)}
        >
          {filter === 'notDone' ? strings.notDone() : translate(filter)}
        </Button>
      ))}
    </fieldset>
  )
}

const getSelectedCourses = (selected: FilterSet): readonly UniversityCourse[] =>
  universityCourses.filter((course) => selected.has(course))

/** Returns true if any selected course teaches the scenario, and the `notDone` filter does not exclude it. */
function matchesFilters(selected: FilterSet, id: string, isDone: boolean): boolean {
  if (selected.has('notDone') && isDone) return false
  const selectedCourses = [...selected].filter((filter) => filter !== 'notDone')
  const taughtIn: readonly UniversityCourse[] = (scenarioCards.get(id)?.topics ?? []).flatMap(
    (topic) => courseTopics[topic]?.courses ?? [],
  )
  return selectedCourses.length === 0 || selectedCourses.some((course) => taughtIn.includes(course))
}

const arrowSteps: Readonly<Record<string, 1 | -1>> = { ArrowRight: 1, ArrowLeft: -1, ArrowDown: 1, ArrowUp: -1 }

/** Returns the card that an arrow key moves the focus to, or `undefined` if the key does not apply. */
function findNextCard(page: Element, key: string, isRtl: boolean): HTMLElement | undefined {
  const step = arrowSteps[key]
  const from = document.activeElement
  if (step === undefined || !from) return undefined
  const cards = [...page.querySelectorAll<HTMLElement>('[data-card]')]
  const index = cards.findIndex((card) => card === from)
  if (index < 0) return from === page || from.matches('[type=search]') ? findFirstVisible(cards) : undefined
  if (key === 'ArrowLeft' || key === 'ArrowRight') return cards[index + (isRtl ? -step : step)]
  return findInNextRow(cards, index, step)
}

const findFirstVisible = (cards: readonly HTMLElement[]) =>
  cards.find((card) => card.checkVisibility({ contentVisibilityAuto: true }) && card.getBoundingClientRect().top > 0)

/** Finds the horizontally closest card in the adjacent row. Stops there, as later rows may not be laid out. */
function findInNextRow(cards: readonly HTMLElement[], index: number, step: 1 | -1): HTMLElement | undefined {
  const rect = cards[index]?.getBoundingClientRect()
  let row: number | undefined
  let nearest: { readonly card: HTMLElement; readonly distance: number } | undefined
  for (const card of step > 0 ? cards.slice(index + 1) : cards.slice(0, index).toReversed()) {
    const { top, left } = card.getBoundingClientRect()
    if (!rect || top === rect.top) continue
    row ??= top
    if (top !== row) break
    const distance = Math.abs(left - rect.left)
    if (!nearest || distance < nearest.distance) nearest = { card, distance }
  }
  return nearest?.card
}

/** Shows the glossary definitions of the terms in the query. */
const Definitions = ({ terms }: { terms: readonly GlossaryTerm[] }) => (
  <dl>
    {terms.map((term) => (
      <div key={term} className="max-w-prose pt-4">
        <dt className="inline font-bold">{translate(term)}:</dt> <dd className="inline">{glossary[term]()}</dd>
      </div>
    ))}
  </dl>
)
