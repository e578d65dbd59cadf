import { renderToStaticMarkup } from 'react-dom/server'
import { chapters, type Chapter } from '../../../view-model/essay/chapters.ts'
import { extractCover } from '../../../view-model/essay/cover.ts'
import { EssayError } from '../../../view-model/essay/essay-error.ts'
import { openEssay } from '../../../view-model/essay/open-essay.ts'
import { urlsFromBook } from '../urls.ts'
import { loadFigureData } from '../figure-data.ts'
import { getFigureScenario, type FigureData, type ParsedChapter } from '../chapter.ts'
import type { BookContextValue } from '../components/book-context.ts'
import { EssayArticle } from '../components/EssayArticle.tsx'
import { BookLayout, TableOfContents, ChapterNav } from '../components/BookLayout.tsx'
import type { KeyMoment } from '../components/FigureBox.tsx'
import { ChapterEmbedSection } from '../components/ChapterEmbedSection.tsx'
import { strings } from '../strings.ts'
import { renderKeyMoment } from './render-key-moment.ts'

/** Renders the book's static pages, for the build and for `npm run dev`. */

/** A rendered page, which `scripts/config/book.js` wraps in an HTML document. */
export interface BookPage {
  readonly title: string
  readonly description: string
  /** HTML. */
  readonly body: string
  readonly figureData?: FigureData
  readonly chapter?: ParsedChapter
}

export const bookPageNames: readonly string[] = ['index', ...chapters.map(({ name }) => name)]

/** Renders a page of the book, or returns `undefined` for an unknown name. `withStills` requires a DOM. */
export async function renderBookPage(name: string, withStills: boolean): Promise<BookPage | undefined> {
  const covers = await Promise.all(
    chapters.map(async ({ markdown, ...id }) => Object.assign(id, extractCover(await markdown()))),
  )
  const context: BookContextValue = { urls: urlsFromBook, covers, figures: [] }
  const chapter = chapters.find((candidate) => candidate.name === name)
  if (chapter) return renderChapterPage(await parseChapter(chapter), context, withStills)
  if (name !== 'index') return undefined
  const body = renderToStaticMarkup(
    <BookLayout context={context}>
      <TableOfContents />
    </BookLayout>,
  )
  return { title: strings.title({ title: strings.bookTitle() }), description: strings.bookQuestion(), body }
}

async function parseChapter({ markdown, name, number }: Chapter): Promise<ParsedChapter> {
  try {
    return { name, number, essay: await openEssay(await markdown()) }
  } catch (error) {
    throw error instanceof EssayError ? new Error(`src/content/essays/${name}.md: ${error.message}`) : error
  }
}

async function renderChapterPage(
  chapter: ParsedChapter,
  context: BookContextValue,
  withStills: boolean,
): Promise<BookPage> {
  const { essay, number } = chapter
  const { figures, title, question } = essay
  const data = await loadFigureData(essay)
  const keyMoments: Record<string, KeyMoment> = {}
  for (const figure of withStills ? figures : [])
    keyMoments[figure.name] = await renderKeyMoment(figure, getFigureScenario(data, figure), essay)
  const footer = (
    <>
      <ChapterNav current={number} />
      <ChapterEmbedSection chapter={chapter} />
    </>
  )
  const body = renderToStaticMarkup(
    <BookLayout context={{ ...context, figures }} footer={footer}>
      <EssayArticle essay={essay} number={number} keyMoments={keyMoments} />
    </BookLayout>,
  )
  return { title: strings.title({ title }), description: question, body, figureData: data, chapter }
}
