import { renderToStaticMarkup } from 'react-dom/server'
import { chapters, type Chapter } from '../../../view-model/essay/chapters.ts'
import { extractCover } from '../../../view-model/essay/cover.ts'
import { EssayError } from '../../../view-model/essay/essay-error.ts'
import { openEssay } from '../../../view-model/essay/open-essay.ts'
import { fromBook } from '../addresses.ts'
import { castOf } from '../figure-data.ts'
import { originOf, type FigureData, type ReadChapter } from '../chapter.ts'
import type { Around } from '../components/around.ts'
import { Article } from '../components/Article.tsx'
import { Book, Contents, OtherChapters } from '../components/Book.tsx'
import type { KeyMoment } from '../components/FigureBox.tsx'
import { ForTeachers } from '../components/ForTeachers.tsx'
import { strings } from '../strings.ts'
import { tellingOf } from './render-key-moment.ts'

/** The pages of the book, for `scripts/build-book.mjs` and `npm run dev`. */

/** What `scripts/config/book.js` makes a document of. */
export interface Page {
  readonly title: string
  readonly description: string
  /** HTML. */
  readonly body: string
  readonly cast?: FigureData
  readonly chapter?: ReadChapter
}

export const names: readonly string[] = ['index', ...chapters.map(({ name }) => name)]

/**
 * Undefined for a name that no page has. `hasStills`: there is a document to draw them in. Throws an error that names the file and its
 * line.
 */
export async function pageOf(name: string, hasStills: boolean): Promise<Page | undefined> {
  const covers = await Promise.all(
    chapters.map(async ({ markdown, ...place }) => Object.assign(place, extractCover(await markdown()))),
  )
  const around: Around = { addresses: fromBook, covers, figures: [] }
  const chapter = chapters.find((each) => each.name === name)
  if (chapter) return chapterPage(await read(chapter), around, hasStills)
  if (name !== 'index') return undefined
  const body = renderToStaticMarkup(
    <Book around={around}>
      <Contents />
    </Book>,
  )
  return { title: strings.title({ title: strings.bookTitle() }), description: strings.bookQuestion(), body }
}

async function read({ markdown, name, number }: Chapter): Promise<ReadChapter> {
  try {
    return { name, number, essay: await openEssay(await markdown()) }
  } catch (error) {
    throw error instanceof EssayError ? new Error(`src/content/essays/${name}.md: ${error.message}`) : error
  }
}

async function chapterPage(chapter: ReadChapter, around: Around, hasStills: boolean): Promise<Page> {
  const { essay, number } = chapter
  const { figures, title, question } = essay
  const cast = await castOf(essay)
  const tellings: Record<string, KeyMoment> = {}
  for (const figure of hasStills ? figures : [])
    tellings[figure.name] = await tellingOf(figure, originOf(cast, figure), essay)
  const foot = (
    <>
      <OtherChapters current={number} />
      <ForTeachers chapter={chapter} />
    </>
  )
  const body = renderToStaticMarkup(
    <Book around={{ ...around, figures }} foot={foot}>
      <Article essay={essay} number={number} tellings={tellings} />
    </Book>,
  )
  return { title: strings.title({ title }), description: question, body, cast, chapter }
}
