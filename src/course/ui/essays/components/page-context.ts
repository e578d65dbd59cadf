import { createContext } from 'react'
import type { EssayFigure } from '#course/essays/figure/types.ts'

export interface EssayPageContextValue {
  readonly figures: readonly EssayFigure[]
}

export const EssayPageContext = createContext<EssayPageContextValue>({ figures: [] })
