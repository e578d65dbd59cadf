import type { Scenario } from '../../core/engine/scenario.ts'
import type { Essay } from '../../view-model/essay/essay.ts'
import type { Figure } from '../../view-model/essay/figure.ts'
import type { ChapterId } from '../../view-model/essay/chapter-order.ts'

/** Data for hydrating an essay's figures. Embedded in the page as JSON, so that no scenario has to be fetched. */
export interface FigureData {
  readonly figures: readonly Figure[]
  /** The library scenarios that the figures are based on, by scenario id. */
  readonly origins: Readonly<Record<string, Scenario>>
}

export interface ParsedChapter extends ChapterId {
  readonly essay: Essay
}

export function getFigureScenario({ origins }: FigureData, { scenario }: Figure): Scenario {
  const found = origins[scenario]
  if (!found) throw new Error(`The page lacks the scenario ${scenario}`)
  return found
}
