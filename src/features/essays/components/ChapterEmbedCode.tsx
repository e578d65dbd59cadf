import type { ParsedChapter } from '../figure-hydration-data.ts'
import { ChapterFileInput } from './EssayPageLayout.tsx'
import { splitEssayIntoSegments } from './essay-segments.ts'

/** Collapsible section with a chapter's source and the HTML for embedding it. `initEmbedCode` fills in the HTML. */
export function ChapterEmbedCode({ chapter: { name, essay } }: { chapter: ParsedChapter }) {
  const figures = splitEssayIntoSegments(essay).segments.filter(({ figure }) => figure !== undefined)
  return (
    <details className="book-teachers">
      <summary>Embed this chapter, or write your own</summary>
      <p>
        <select aria-label="Part to embed">
          <option value="">The whole chapter</option>
          {figures.map(({ figure, heading = essay.title }, i) => (
            <option key={figure} value={figure}>
              {`Figure ${i + 1}: ${heading}`}
            </option>
          ))}
        </select>
      </p>
      <p>
        <textarea aria-label="Embed code" readOnly rows={4} />
        <span data-local-warning="" hidden>
          This URL is not public. Only readers with access to it will see the embedded chapter.
        </span>
      </p>
      <p>
        A chapter is one Markdown file. You can open your own file here. It stays in your browser.{' '}
        <a href={`./book/${name}.md`} download>
          Download this chapter’s Markdown
        </a>
        {' · '}
        <a href="./book/format.md">Format reference</a>
      </p>
      <ChapterFileInput />
    </details>
  )
}
