import { scenarioCards, type ScenarioCard } from '../../../content/scenario-cards.ts'

export interface CurriculumChapter {
  readonly title: string
  readonly cards: readonly ScenarioCard[]
}

const allCards = [...scenarioCards.values()]

/** The chapters in teaching order, sorted by the number that starts each title. */
export const curriculumChapters: readonly CurriculumChapter[] = [...new Set(allCards.map(({ chapter }) => chapter))]
  .map((title) => ({ title, cards: allCards.filter(({ chapter }) => chapter === title) }))
  .toSorted((a, b) => parseInt(a.title, 10) - parseInt(b.title, 10))

const orderedCards = curriculumChapters.flatMap(({ cards }) => cards)

/** Returns the next scenario in teaching order, or `undefined` if `id` is the last one or is not built in. */
export function getNextScenario(id: string): ScenarioCard | undefined {
  const index = orderedCards.findIndex((card) => card.id === id)
  return index < 0 ? undefined : orderedCards[index + 1]
}
