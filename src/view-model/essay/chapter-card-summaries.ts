import type { EssayCardSummary } from './extract-summary-and-headings.ts'
import { toSortedChapterList, type ChapterNumberAndName } from './chapter-order.ts'

/** The title, opening question and reading time of each book chapter, extracted by `scripts/build/plugins/book.js`. */
export const chapterCardSummaries: readonly (ChapterNumberAndName & EssayCardSummary)[] = toSortedChapterList(
  import.meta.glob<EssayCardSummary>('../../content/essays/[0-9]*.md', {
    query: '?cover',
    import: 'cover',
    eager: true,
  }),
)

/** Finds a book chapter's title, question and reading time by a label such as `5 · Leader-based replication`. */
export const findChapterCardSummary = (chapter: string): (ChapterNumberAndName & EssayCardSummary) | undefined =>
  chapterCardSummaries.find(({ number }) => chapter.startsWith(`${number} · `))
