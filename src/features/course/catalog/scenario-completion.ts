import type { ScenarioProgress } from '../lesson/progress.ts'
import { scenarioCards } from '../../../content/scenario-cards.ts'

/** Returns true if the learner reached the scenario's goal or, without a goal, watched to the end. */
export const hasFinishedScenario = (id: string, progress: ScenarioProgress | undefined): boolean =>
  (scenarioCards.get(id)?.hasGoal ? progress?.reached : progress?.seen) === true

export const getProgressLabels = (progress: ScenarioProgress | undefined): readonly string[] => [
  ...(progress?.seen ? ['Watched'] : []),
  ...(progress?.answers ? ['Answered'] : []),
  ...(progress?.reached ? ['Goal reached'] : []),
]
