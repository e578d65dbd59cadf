import { chapters } from '#protocols/catalog/syllabus/course.ts'

const files = import.meta.glob<string>(['../../chapters/*.md', '!**/README.md'], {
  query: '?raw',
  import: 'default',
})

export interface EssayChapter {
  readonly id: string
  readonly markdown: () => Promise<string>
}

export async function loadEssayMarkdown(id: string): Promise<string> {
  const load = files[`../../chapters/${id}.md`]
  if (!load) throw new Error(`There is no essay src/course/chapters/${id}.md.`)
  return load()
}

/** The chapters' essays in teaching order. Their text is loaded on demand. */
export const essayChapters: readonly EssayChapter[] = chapters.map(({ id }) => ({
  id,
  markdown: () => loadEssayMarkdown(id),
}))
