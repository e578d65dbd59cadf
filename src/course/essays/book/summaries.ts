import type { EssaySummary } from './outline.ts'

const files = import.meta.glob<EssaySummary>(['../../../content/essays/*.md', '!**/README.md'], {
  query: '?cover',
  import: 'cover',
  eager: true,
})

/** Returns the opening question and reading time of a chapter's essay, which `scripts/build/plugins/book.js` extracts. */
export function getEssaySummary({ id }: { id: string }): EssaySummary {
  const summary = files[`../../../content/essays/${id}.md`]
  if (!summary) throw new Error(`There is no essay src/content/essays/${id}.md.`)
  return summary
}
