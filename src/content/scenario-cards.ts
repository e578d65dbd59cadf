import { scenarioIds } from './scenario-registry.ts'
import type { Scenario } from '../core/engine/scenario/schema.ts'

/** The summary of a scenario that its card in the scenario library shows. */

export interface ScenarioCard
  extends
    Pick<Scenario, 'id' | 'title' | 'subtitle' | 'chapter' | 'question' | 'protocol'>,
    Partial<NonNullable<Scenario['card']>>,
    Partial<Pick<NonNullable<Scenario['lesson']>, 'textbook' | 'principle'>> {
  readonly hasGoal: boolean
  /** Whether the scenario compares a batch of runs with a formula or a published result. */
  readonly hasPublished: boolean
  readonly sources: readonly string[]
  /** The kinds of scripted action, such as `crash`, that the scenario and its variants use. */
  readonly actionKinds: readonly string[]
  readonly variants: readonly { readonly id: string; readonly title: string }[]
}

const files = import.meta.glob<ScenarioCard>(['./scenarios/*.ts', '!./scenarios/*.test.ts'], {
  eager: true,
  query: '?card',
  import: 'card',
})

const cardsById = Object.values(files).toSorted((a, b) => scenarioIds.indexOf(a.id) - scenarioIds.indexOf(b.id))

/** Returns a card, preceded by its prerequisites from the same chapter. */
const withPrerequisites = (card: ScenarioCard): readonly ScenarioCard[] => [
  ...cardsById
    .filter(({ id, chapter }) => chapter === card.chapter && card.needs?.includes(id))
    .flatMap(withPrerequisites),
  card,
]

/** The cards in teaching order: by id, except that a scenario comes before those in its chapter that need it. */
export const scenarioCards: ReadonlyMap<string, ScenarioCard> = new Map(
  cardsById.flatMap(withPrerequisites).map((card) => [card.id, card]),
)
