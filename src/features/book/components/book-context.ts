import { createContext } from 'react'
import type { EssayCover } from '../../../view-model/essay/cover.ts'
import type { Figure } from '../../../view-model/essay/figure.ts'
import type { ChapterId } from '../../../view-model/essay/chapter-order.ts'
import { urlsFromBook, type BookUrls } from '../urls.ts'

export interface BookContextValue {
  readonly urls: BookUrls
  readonly covers: readonly (ChapterId & EssayCover)[]
  readonly figures: readonly Figure[]
}

export const BookContext = createContext<BookContextValue>({ urls: urlsFromBook, covers: [], figures: [] })
