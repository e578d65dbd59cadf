import { createContext } from 'react'
import type { EssaySummary } from '../../../../view-model/essay/book/outline.ts'
import type { EssayFigure } from '../../../../view-model/essay/figure/types.ts'
import type { ChapterId } from '../../../../view-model/essay/book/chapter-order.ts'

export interface EssayPageContextValue {
  readonly covers: readonly (ChapterId & EssaySummary)[]
  readonly figures: readonly EssayFigure[]
}

export const EssayPageContext = createContext<EssayPageContextValue>({ covers: [], figures: [] })
