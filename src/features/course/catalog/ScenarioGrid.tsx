import { type ReactNode, Suspense, useId, useState, use } from 'react'
import type { ScenarioCard } from '../../../content/scenario-cards.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { Link } from 'wouter'
import { useLearnerProgress } from '../lesson/progress.ts'
import { getProgressLabels } from './scenario-completion.ts'
import { ScenarioThumbnail } from './thumbnails/ScenarioThumbnail.tsx'
import { getScenarioPath, loadScenario } from '../../../content/scenario-registry.ts'
import { loadProtocolTitles } from '../../../content/protocol-registry.ts'
import type { Scenario } from '../../../core/engine/scenario/schema.ts'
import { ScenarioCitations } from '../lesson/ScenarioCitations.tsx'
import { getFaultDisplayNames } from '../../../view-model/narration/fault-names.ts'
import { courseTopics } from './course-topics.ts'
import { getScenarioTitle } from './preset-lectures.ts'

/** A grid of scenario cards. On a phone, each card is a row. */
export const ScenarioGrid = ({ cards, leadingCard }: { cards: readonly ScenarioCard[]; leadingCard?: ReactNode }) => (
  <ul className="grid grid-cols-[repeat(auto-fill,minmax(min(100%,calc(15.5*var(--text-16))),1fr))] items-start gap-x-5 gap-y-3">
    {leadingCard}
    {cards.map((card) => (
      <Card key={card.id} card={card} />
    ))}
  </ul>
)

function Card({ card }: { card: ScenarioCard }) {
  const { id, title, subtitle = '', question, minutes = 0 } = card
  const progressLabel = getProgressLabels(useLearnerProgress(({ scenarios }) => scenarios[id])).at(-1)
  const [isExpanded, setExpanded] = useState(false)
  const detailsId = useId()
  return (
    <li>
      <div className="scenario-card group">
        <ScenarioThumbnail id={id} className="group-hover:border-ink" />
        <div>
          <h2 className="leading-tight font-bold">
            <Link href={getScenarioPath(id)} className="after:absolute after:inset-0">
              {title}
            </Link>
          </h2>
          <p className="leading-snug tablet:text-18">{subtitle}</p>
          <p className="pt-0.5 text-14 text-muted">{question}</p>
          <Button
            variant="bare"
            className="relative -ms-2 -mt-1 gap-1! text-14 text-muted hover:text-ink"
            aria-expanded={isExpanded}
            aria-controls={isExpanded ? detailsId : undefined}
            onClick={() => setExpanded(!isExpanded)}
          >
            {progressLabel && <span className="font-semibold text-committed">{progressLabel} ·</span>}
            {`${minutes} min`}
            <span className="sr-only">{`Details of ${title}`}</span>
            <Icon name="chevron" size={16} />
          </Button>
        </div>
      </div>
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

/** Loads a scenario and caches the promise, because React's `use` needs the same one on every render. */
function loadScenarioCached(id: string): Promise<Scenario> {
  const promise = scenarioPromises.get(id) ?? loadScenario(id)
  scenarioPromises.set(id, promise)
  return promise
}

function Details({ card }: { card: ScenarioCard }) {
  const { id, title, needs = [], terms = [], variants } = card
  const source = use(loadScenarioCached(id))
  const scenario = title
  const cardTopics = (card.topics ?? []).flatMap((topic) => courseTopics[topic] ?? [])
  return (
    <dl className="pb-2 text-14">
      {variants.length > 0 && (
        <DetailRow title="Variants">
          <ul className="-ms-2">
            {variants.map((other) => {
              // The fix's title would reveal the answer.
              const variant = other.id === 'fixed' ? 'The fix' : other.title
              return (
                <li key={other.id}>
                  <Link
                    href={`${getScenarioPath(id)}?variant=${other.id}`}
                    className="inline-flex min-h-11 items-center px-2 font-semibold underline underline-offset-4"
                    aria-label={`${scenario}: ${variant}`}
                  >
                    {variant}
                  </Link>
                </li>
              )
            })}
          </ul>
        </DetailRow>
      )}
      {needs.length > 0 && <DetailRow title="Prerequisites">{needs.map(getScenarioTitle).join(', ')}</DetailRow>}
      <DetailRow title="Terms">{terms.join(', ')}</DetailRow>
      <DetailRow title="Faults">{getFaultDisplayNames(card.actionKinds).join(', ')}</DetailRow>
      <DetailRow title="Protocol">{use(loadProtocolTitles()).get(card.protocol) ?? ''}</DetailRow>
      {cardTopics.length > 0 && (
        <DetailRow title="Taught in">
          <ul>
            {cardTopics.map((topic) => (
              <li key={topic.title}>{`${topic.title} (${topic.courses.join(', ')})`}</li>
            ))}
          </ul>
        </DetailRow>
      )}
      <DetailRow title="Sources">
        <ScenarioCitations scenario={source} />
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
