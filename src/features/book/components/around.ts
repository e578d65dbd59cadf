import { createContext } from 'react'
import type { EssayCover } from '../../../view-model/essay/cover.ts'
import type { Figure } from '../../../view-model/essay/figure.ts'
import type { ChapterId } from '../../../view-model/essay/chapter-order.ts'
import { fromBook, type Addresses } from '../addresses.ts'

/** What every word of an essay may have to know. */
export interface Around {
  readonly addresses: Addresses
  readonly covers: readonly (ChapterId & EssayCover)[]
  readonly figures: readonly Figure[]
}

export const AroundContext = createContext<Around>({ addresses: fromBook, covers: [], figures: [] })
