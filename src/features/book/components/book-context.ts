import { createContext } from 'react'
import type { EssayCover } from '../../../view-model/essay/cover.ts'
import type { EssayFigure } from '../../../view-model/essay/figure-types.ts'
import type { ChapterNumberAndName } from '../../../view-model/essay/chapter-order.ts'
import { urlsRelativeToBookPage, type BookUrls } from '../urls.ts'

export interface BookContextValue {
  readonly urls: BookUrls
  readonly covers: readonly (ChapterNumberAndName & EssayCover)[]
  readonly figures: readonly EssayFigure[]
}

export const BookContext = createContext<BookContextValue>({ urls: urlsRelativeToBookPage, covers: [], figures: [] })
