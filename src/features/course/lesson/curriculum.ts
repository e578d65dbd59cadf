import type { PausingMode } from '../../../runtime/player/pause-points.ts'
import { scenarioCards, type ScenarioCard } from '../../../content/scenario-cards.ts'
import type { ScenarioProgress } from './progress.ts'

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

/**
 * Returns `full` narration for the learner's first scenario in a chapter, and `half` (questions and outcomes only) for
 * the rest, so that guidance decreases with experience (Renkl & Atkinson 2003). Never returns `none`: the goal follows
 * the narration instead of replacing it.
 */
export function getFadingNarrationMode(id: string, progress: Readonly<Record<string, ScenarioProgress>>): PausingMode {
  const chapter = curriculumChapters.find(({ cards }) => cards.some((card) => card.id === id))
  return chapter?.cards.some((card) => card.id !== id && progress[card.id]?.seen) ? 'half' : 'full'
}
