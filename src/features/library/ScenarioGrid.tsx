import { type ReactNode, Suspense, useId, useState, use } from 'react'
import type { ScenarioCard } from '../../content/scenario-cards.ts'
import { translate } from '../../lib/i18n.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Icon } from '../../ui/components/Icon.tsx'
import { useWorkspace, useOpener } from '../../ui/state/usePlayer.ts'
import { useProgress } from '../lesson/progress/store.ts'
import { marksOf } from './completion.ts'
import { ScenarioPicture } from './thumbnails/Picture.tsx'
import { strings } from './strings.ts'
import { loadScenario } from '../../content/scenario-registry.ts'
import { loadProtocolTitles } from '../../content/protocol-registry.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { ScenarioSources } from '../lesson/ScenarioSources.tsx'
import { getFaultNames } from '../lesson/fault-names.ts'
import { topics } from './syllabus.ts'
import { titleOf } from './course-plans.ts'
import { useUi } from '../../ui/state/ui-store.ts'

interface ShelfProps {
  readonly id?: string
  readonly title: string
  readonly cards: readonly ScenarioCard[]
  /** What was found, by the scenario, with the words that were meant. */
  readonly found?: ReadonlyMap<string, readonly string[]> | undefined
  /** Stands before the scenarios. */
  readonly first?: ReactNode
  readonly children?: ReactNode
}

const inRows = 'grid grid-cols-[repeat(auto-fill,minmax(min(100%,calc(15.5*var(--text-16))),1fr))]'
/** A chapter on a phone is a row to swipe. */
const toSwipe = 'max-tablet:-mx-4 max-tablet:flex max-tablet:overflow-x-auto max-tablet:px-4 max-tablet:*:w-64'

/** Scenarios under a heading. What is out of sight is not laid out. */
export function ScenarioGrid({ id, title, cards, found, first, children }: ShelfProps) {
  return (
    <section
      id={id}
      className="-mx-4 scroll-mt-14 px-4 pt-6 [contain-intrinsic-size:auto_1000px] [content-visibility:auto] laptop:-mx-6 laptop:px-6"
    >
      <h2 className="text-20 font-bold">{title}</h2>
      <ul className={`items-start gap-x-5 gap-y-6 py-3 ${inRows} ${found ? '' : toSwipe}`}>
        {first}
        {cards.map((card) => (
          <Card key={card.id} card={card} meant={found?.get(card.id) ?? []} />
        ))}
      </ul>
      {children}
    </section>
  )
}

interface CardProps {
  readonly card: ScenarioCard
  /** What was searched for, in its own words. */
  readonly meant: readonly string[]
}

/** A scenario: its picture, what it asks, how long it takes, and what has been done of it. */
function Card({ card, meant }: CardProps) {
  const { id, title, question, minutes = 0 } = card
  const open = useOpenScenario()
  const { origin } = useWorkspace()
  const marks = marksOf(useProgress(({ scenarios }) => scenarios[id]))
  const [hasMore, setMore] = useState(false)
  const more = useId()
  const scenario = translate(title)
  return (
    <li aria-current={origin.id === id || undefined} className="group max-tablet:shrink-0">
      <div className="relative">
        <ScenarioPicture id={id} className="group-hover:border-ink group-aria-[current]:border-ink" />
        <div className="flex items-start">
          <h3 className="min-w-0 flex-1 text-18 leading-tight font-bold">
            <button
              type="button"
              data-card
              className="min-h-11 w-full py-2.5 text-start after:absolute after:inset-0"
              onClick={() => void open(id)}
            >
              {scenario}
            </button>
          </h3>
          <Button
            variant="bare"
            className="relative -me-2 gap-1! text-14 text-muted hover:text-ink"
            aria-expanded={hasMore}
            aria-controls={hasMore ? more : undefined}
            onClick={() => setMore(!hasMore)}
          >
            {strings.minutes({ count: minutes })}
            <span className="sr-only">{strings.moreOf({ scenario })}</span>
            <Icon name="chevron" size={16} />
          </Button>
        </div>
        <p className="-mt-1 text-15 text-muted">{translate(question)}</p>
      </div>
      {meant.length > 0 && <p className="mt-1 text-14 font-semibold">{meant.join(' · ')}</p>}
      {marks.length > 0 && <p className="mt-1 text-14 text-muted">{marks.join(' · ')}</p>}
      {hasMore && (
        <div id={more}>
          <Suspense>
            <Details card={card} />
          </Suspense>
        </div>
      )}
    </li>
  )
}

const loading = new Map<string, Promise<Scenario>>()

/** A promise that `use` meets again is the same one. */
function scenarioOf(id: string): Promise<Scenario> {
  const found = loading.get(id) ?? loadScenario(id)
  loading.set(id, found)
  return found
}

/** Its fix and other runs, what it speaks of, where that is taught, and where it comes from. */
function Details({ card }: { card: ScenarioCard }) {
  const { id, title, needs = [], terms = [], variants } = card
  const source = use(scenarioOf(id))
  const open = useOpenScenario()
  const scenario = translate(title)
  const taught = (card.topics ?? []).flatMap((topic) => topics[topic] ?? [])
  return (
    <dl className="pb-2 text-14">
      {variants.length > 0 && (
        <Fact title={strings.variants()}>
          <ul className="-ms-2">
            {variants.map((other) => {
              // What it does is the answer.
              const variant = other.id === 'fixed' ? strings.theFix() : translate(other.title)
              return (
                <li key={other.id}>
                  <Button
                    className="px-2 text-start text-14"
                    aria-label={strings.scenarioAs({ scenario, variant })}
                    onClick={() => void open(id, other.id)}
                  >
                    {variant}
                  </Button>
                </li>
              )
            })}
          </ul>
        </Fact>
      )}
      {needs.length > 0 && <Fact title={strings.needs()}>{needs.map(titleOf).join(', ')}</Fact>}
      <Fact title={strings.terms()}>{terms.map(translate).join(', ')}</Fact>
      <Fact title={strings.faults()}>{getFaultNames(card.acts).join(', ')}</Fact>
      <Fact title={strings.protocol()}>{translate(use(loadProtocolTitles()).get(card.protocol) ?? '')}</Fact>
      {taught.length > 0 && (
        <Fact title={strings.topics()}>
          <ul>
            {taught.map((topic) => (
              <li key={topic.title}>
                {strings.topicIn({
                  topic: translate(topic.title),
                  courses: topic.courses.map(translate).join(', '),
                })}
              </li>
            ))}
          </ul>
        </Fact>
      )}
      <Fact title={strings.sources()}>
        <ScenarioSources scenario={source} />
      </Fact>
    </dl>
  )
}

function Fact({ title, children }: { title: string; children: ReactNode }) {
  return (
    <>
      <dt className="mt-2 text-muted">{title}</dt>
      <dd>{children}</dd>
    </>
  )
}

/** Closes the library and opens a scenario, or one of its variants, in place of what is there. */
function useOpenScenario(): (id: string, variant?: string) => Promise<void> {
  const opener = useOpener()
  const openDrawer = useUi((ui) => ui.openDrawer)
  return async (id, variant) => {
    openDrawer(null)
    await opener.preset(id, variant)
  }
}
