import type { ScenarioProgress } from '../lesson/progress/store.ts'
import { scenarioCards } from '../../content/scenario-cards.ts'
import { strings } from './strings.ts'

/** Whether a scenario is done: its goal was reached or, without one, its end was seen. */
export const isDone = (id: string, done: ScenarioProgress | undefined): boolean =>
  (scenarioCards.get(id)?.hasGoal ? done?.reached : done?.seen) === true

export const marksOf = (done: ScenarioProgress | undefined): readonly string[] => [
  ...(done?.seen ? [strings.seen()] : []),
  ...(done?.answers ? [strings.answered()] : []),
  ...(done?.reached ? [strings.reached()] : []),
]
