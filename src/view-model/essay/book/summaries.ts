import type { EssaySummary } from './outline.ts'
import { toSortedChapterList, type ChapterId } from './chapter-order.ts'

/** The title, opening question and reading time of each book chapter, extracted by `scripts/build/plugins/book.js`. */
export const chapterSummaries: readonly (ChapterId & EssaySummary)[] = toSortedChapterList(
  import.meta.glob<EssaySummary>('../../../content/essays/[0-9]*.md', {
    query: '?cover',
    import: 'cover',
    eager: true,
  }),
)

/** Finds a book chapter's title, question and reading time by a label such as `5 · Leader-based replication`. */
export const findChapterSummary = (chapter: string): (ChapterId & EssaySummary) | undefined =>
  chapterSummaries.find(({ number }) => chapter.startsWith(`${number} · `))
