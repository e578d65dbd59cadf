import type { NarrationMode } from '../../runtime/player/stops.ts'
import { scenarioCards, type ScenarioCard } from '../../content/scenario-cards.ts'
import type { Done } from './progress/store.ts'

/** The scenarios in the order in which they are learnt. */

export interface Chapter {
  readonly title: string
  readonly cards: readonly ScenarioCard[]
}

const all = [...scenarioCards.values()]

/** `5 · Leaders and replicas` comes before `6 · Consensus`. */
export const chapters: readonly Chapter[] = [...new Set(all.map(({ chapter }) => chapter))]
  .map((title) => ({ title, cards: all.filter(({ chapter }) => chapter === title) }))
  .toSorted((a, b) => parseInt(a.title, 10) - parseInt(b.title, 10))

const inOrder = chapters.flatMap(({ cards }) => cards)

/** Undefined after the last, and after what is not in the catalogue. */
export function nextAfter(id: string): ScenarioCard | undefined {
  const place = inOrder.findIndex((card) => card.id === id)
  return place < 0 ? undefined : inOrder[place + 1]
}

/**
 * Worked examples fade (Renkl & Atkinson 2003): of each chapter, the first that this learner comes to is told in full, of the others
 * what they ask, and what came of it. What is to be brought about comes after the story, never in its place.
 */
export function narrationOf(id: string, done: Readonly<Record<string, Done>>): NarrationMode {
  const chapter = chapters.find(({ cards }) => cards.some((card) => card.id === id))
  return chapter?.cards.some((card) => card.id !== id && done[card.id]?.seen) ? 'half' : 'full'
}
