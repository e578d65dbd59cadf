import type { Scenario } from '../../core/engine/scenario.ts'
import type { Essay } from '../../view-model/essay/essay.ts'
import type { Figure } from '../../view-model/essay/figure.ts'
import type { ChapterId } from '../../view-model/essay/chapter-order.ts'

/** What brings the figures of an essay to life. Plain JSON: a page of the book holds it, and loads no scenario. */
export interface FigureData {
  readonly figures: readonly Figure[]
  /** The library's scenarios, by the ids that the figures give them. */
  readonly origins: Readonly<Record<string, Scenario>>
}

/** A chapter of the book as the build has read it. */
export interface ReadChapter extends ChapterId {
  readonly essay: Essay
}

export function originOf({ origins }: FigureData, { scenario }: Figure): Scenario {
  const origin = origins[scenario]
  if (!origin) throw new Error(`The page lacks the scenario ${scenario}`)
  return origin
}
