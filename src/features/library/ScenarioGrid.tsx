import { type ReactNode, Suspense, useId, useState, use } from 'react'
import type { ScenarioCard } from '../../content/scenario-cards.ts'
import { translate } from '../../lib/i18n.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Icon } from '../../ui/components/Icon.tsx'
import { useWorkspace, useWorkspaceOpener } from '../../ui/state/usePlayer.ts'
import { useLearnerProgress } from '../lesson/progress/store.ts'
import { getScenarioProgressLabels } from './scenario-completion.ts'
import { ScenarioThumbnail } from './thumbnails/ScenarioThumbnail.tsx'
import { strings } from './strings.ts'
import { loadScenario } from '../../content/scenario-registry.ts'
import { loadProtocolTitles } from '../../content/protocol-registry.ts'
import type { Scenario } from '../../core/engine/scenario-schema.ts'
import { ScenarioSources } from '../lesson/ScenarioSources.tsx'
import { getFaultNames } from '../lesson/fault-names.ts'
import { courseTopics } from './syllabus.ts'
import { getScenarioTitle } from './course-plans.ts'
import { useUiStore } from '../../ui/state/ui-store.ts'

interface ScenarioGridProps {
  readonly id?: string
  readonly title: string
  readonly cards: readonly ScenarioCard[]
  /** For search results: the matched terms by scenario id. */
  readonly matches?: ReadonlyMap<string, readonly string[]> | undefined
  readonly leadingCard?: ReactNode
  readonly children?: ReactNode
}

const gridClass = 'grid grid-cols-[repeat(auto-fill,minmax(min(100%,calc(15.5*var(--text-16))),1fr))]'
/** On a phone, a chapter is one horizontally scrolling row. */
const swipeRowClass = 'max-tablet:-mx-4 max-tablet:flex max-tablet:overflow-x-auto max-tablet:px-4 max-tablet:*:w-64'

/** A titled grid of scenario cards. Uses `content-visibility` to skip layout while it is off screen. */
export function ScenarioGrid({ id, title, cards, matches, leadingCard, children }: ScenarioGridProps) {
  return (
    <section
      id={id}
      className="-mx-4 scroll-mt-14 px-4 pt-6 [contain-intrinsic-size:auto_1000px] [content-visibility:auto] laptop:-mx-6 laptop:px-6"
    >
      <h2 className="text-20 font-bold">{title}</h2>
      <ul className={`items-start gap-x-5 gap-y-6 py-3 ${gridClass} ${matches ? '' : swipeRowClass}`}>
        {leadingCard}
        {cards.map((card) => (
          <Card key={card.id} card={card} matchedTerms={matches?.get(card.id) ?? []} />
        ))}
      </ul>
      {children}
    </section>
  )
}

interface CardProps {
  readonly card: ScenarioCard
  readonly matchedTerms: readonly string[]
}

function Card({ card, matchedTerms }: CardProps) {
  const { id, title, question, minutes = 0 } = card
  const open = useOpenScenario()
  const { origin } = useWorkspace()
  const progressLabels = getScenarioProgressLabels(useLearnerProgress(({ scenarios }) => scenarios[id]))
  const [isExpanded, setExpanded] = useState(false)
  const detailsId = useId()
  const scenario = translate(title)
  return (
    <li aria-current={origin.id === id || undefined} className="group max-tablet:shrink-0">
      <div className="relative">
        <ScenarioThumbnail id={id} className="group-hover:border-ink group-aria-[current]:border-ink" />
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
            aria-expanded={isExpanded}
            aria-controls={isExpanded ? detailsId : undefined}
            onClick={() => setExpanded(!isExpanded)}
          >
            {strings.minutes({ count: minutes })}
            <span className="sr-only">{strings.moreAbout({ scenario })}</span>
            <Icon name="chevron" size={16} />
          </Button>
        </div>
        <p className="-mt-1 text-15 text-muted">{translate(question)}</p>
      </div>
      {matchedTerms.length > 0 && <p className="mt-1 text-14 font-semibold">{matchedTerms.join(' · ')}</p>}
      {progressLabels.length > 0 && <p className="mt-1 text-14 text-muted">{progressLabels.join(' · ')}</p>}
      {isExpanded && (
        <div id={detailsId}>
          <Suspense>
            <Details card={card} />
          </Suspense>
        </div>
      )}
    </li>
  )
}

const scenarioPromises = new Map<string, Promise<Scenario>>()

/** Caches the promise, because React's `use` needs the same one on every render. */
function loadScenarioCached(id: string): Promise<Scenario> {
  const promise = scenarioPromises.get(id) ?? loadScenario(id)
  scenarioPromises.set(id, promise)
  return promise
}

/** A card's expanded details: variants, prerequisites, terms, faults, topics and sources. */
function Details({ card }: { card: ScenarioCard }) {
  const { id, title, needs = [], terms = [], variants } = card
  const source = use(loadScenarioCached(id))
  const open = useOpenScenario()
  const scenario = translate(title)
  const cardTopics = (card.topics ?? []).flatMap((topic) => courseTopics[topic] ?? [])
  return (
    <dl className="pb-2 text-14">
      {variants.length > 0 && (
        <DetailRow title={strings.variants()}>
          <ul className="-ms-2">
            {variants.map((other) => {
              // The fix's title would reveal the answer.
              const variant = other.id === 'fixed' ? strings.theFix() : translate(other.title)
              return (
                <li key={other.id}>
                  <Button
                    className="px-2 text-start text-14"
                    aria-label={strings.scenarioVariant({ scenario, variant })}
                    onClick={() => void open(id, other.id)}
                  >
                    {variant}
                  </Button>
                </li>
              )
            })}
          </ul>
        </DetailRow>
      )}
      {needs.length > 0 && (
        <DetailRow title={strings.prerequisites()}>{needs.map(getScenarioTitle).join(', ')}</DetailRow>
      )}
      <DetailRow title={strings.terms()}>{terms.map(translate).join(', ')}</DetailRow>
      <DetailRow title={strings.faults()}>{getFaultNames(card.acts).join(', ')}</DetailRow>
      <DetailRow title={strings.protocol()}>{translate(use(loadProtocolTitles()).get(card.protocol) ?? '')}</DetailRow>
      {cardTopics.length > 0 && (
        <DetailRow title={strings.topics()}>
          <ul>
            {cardTopics.map((topic) => (
              <li key={topic.title}>
                {strings.topicIn({
                  topic: translate(topic.title),
                  courses: topic.courses.map(translate).join(', '),
                })}
              </li>
            ))}
          </ul>
        </DetailRow>
      )}
      <DetailRow title={strings.sources()}>
        <ScenarioSources scenario={source} />
      </DetailRow>
    </dl>
  )
}

function DetailRow({ title, children }: { title: string; children: ReactNode }) {
  return (
    <>
      <dt className="mt-2 text-muted">{title}</dt>
      <dd>{children}</dd>
    </>
  )
}

/** Returns a function that closes the library and opens a scenario or one of its variants. */
function useOpenScenario(): (id: string, variant?: string) => Promise<void> {
  const opener = useWorkspaceOpener()
  const openDrawer = useUiStore((ui) => ui.openDrawer)
  return async (id, variant) => {
    openDrawer(null)
    await opener.preset(id, variant)
  }
}
