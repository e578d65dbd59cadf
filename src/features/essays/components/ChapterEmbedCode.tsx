import type { ParsedChapter } from '../figure-hydration-data.ts'
import { strings } from '../strings.ts'
import { ChapterFileInput } from './EssayPageLayout.tsx'
import { splitEssayIntoSegments } from './essay-segments.ts'

/** Collapsible section with a chapter's source and the HTML for embedding it. `initEmbedCode` fills in the HTML. */
export function ChapterEmbedCode({ chapter: { name, essay } }: { chapter: ParsedChapter }) {
  const figures = splitEssayIntoSegments(essay).segments.filter(({ figure }) => figure !== undefined)
  return (
    <details className="book-teachers">
      <summary>{strings.forTeachers()}</summary>
      <p>
        <select aria-label={strings.embedScope()}>
          <option value="">{strings.wholeChapter()}</option>
          {figures.map(({ figure, heading = essay.title }, i) => (
            <option key={figure} value={figure}>
              {strings.oneFigure({ number: i + 1, about: heading })}
            </option>
          ))}
        </select>
      </p>
      <p>
        <textarea aria-label={strings.embedCode()} readOnly rows={4} />
        <span data-local-warning="" hidden>
          {strings.localUrlWarning()}
        </span>
      </p>
      <p>
        {strings.customChapterHint()}{' '}
        <a href={`./book/${name}.md`} download>
          {strings.chapterSource()}
        </a>
        {' · '}
        <a href="./book/format.md">{strings.formatReference()}</a>
      </p>
      <ChapterFileInput />
    </details>
  )
}
