import { toSortedChapterList, type ChapterId } from './chapter-order.ts'

/** Discovers the book's chapters from their files. A chapter's text is loaded on demand. */

const files = import.meta.glob<string>('../../../content/essays/[0-9]*.md', { query: '?raw', import: 'default' })

export interface EssayChapter extends ChapterId {
  readonly markdown: () => Promise<string>
}

export const essayChapters: readonly EssayChapter[] = toSortedChapterList(
  Object.fromEntries(Object.entries(files).map(([path, markdown]) => [path, { markdown }])),
)
