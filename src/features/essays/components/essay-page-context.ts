import { createContext } from 'react'
import type { EssayCardSummary } from '../../../view-model/essay/extract-summary-and-headings.ts'
import type { EssayFigure } from '../../../view-model/essay/figure-types.ts'
import type { ChapterNumberAndName } from '../../../view-model/essay/chapter-order.ts'

export interface EssayPageContextValue {
  readonly covers: readonly (ChapterNumberAndName & EssayCardSummary)[]
  readonly figures: readonly EssayFigure[]
}

export const EssayPageContext = createContext<EssayPageContextValue>({ covers: [], figures: [] })
