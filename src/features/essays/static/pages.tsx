import { renderToStaticMarkup } from 'react-dom/server'
import { essayChapters, type EssayChapter } from '../../../view-model/essay/chapters.ts'
import { extractEssayCardSummary } from '../../../view-model/essay/extract-summary-and-headings.ts'
import { EssayError } from '../../../view-model/essay/essay-error.ts'
import { compileEssay } from '../../../view-model/essay/compile-essay.ts'
import { getEssayPath } from '../../../ui/browser/page-url.ts'
import { SiteRouter } from '../../../ui/components/SiteLayout.tsx'
import { loadFigureHydrationData } from '../load-figure-data.ts'
import { getFigureScenario, type FigureHydrationData, type ParsedChapter } from '../figure-hydration-data.ts'
import type { EssayPageContextValue } from '../components/essay-page-context.ts'
import { EssayArticle } from '../components/EssayArticle.tsx'
import { EssayPageLayout, ChapterNav } from '../components/EssayPageLayout.tsx'
import type { FigureKeyMomentStills } from '../components/StaticEssayFigure.tsx'
import { ChapterEmbedCode } from '../components/ChapterEmbedCode.tsx'
import { renderFigureStills } from './render-figure-stills.ts'

/** Renders the static essay pages, for the build and for `npm run dev`. */

/** A rendered page, which `scripts/build/plugins/book.js` wraps in an HTML document. */
export interface RenderedEssayPage {
  readonly path: string
  readonly body: string
  readonly figureData?: FigureHydrationData
  readonly chapter?: ParsedChapter
}

export const essayPageNames: readonly string[] = essayChapters.map(({ name }) => name)

/** Renders an essay page, or `undefined` for an unknown name. `withStills` adds figure images (needs a DOM). */
export async function renderEssayPage(name: string, withStills: boolean): Promise<RenderedEssayPage | undefined> {
  const covers = await Promise.all(
    essayChapters.map(async ({ markdown, ...id }) => Object.assign(id, extractEssayCardSummary(await markdown()))),
  )
  const context: EssayPageContextValue = { covers, figures: [] }
  const chapter = essayChapters.find((candidate) => candidate.name === name)
  return chapter && renderChapterPage(await parseChapter(chapter), context, withStills)
}

async function parseChapter({ markdown, name, number }: EssayChapter): Promise<ParsedChapter> {
  try {
    return { name, number, essay: await compileEssay(await markdown()) }
  } catch (error) {
    throw error instanceof EssayError ? new Error(`src/content/essays/${name}.md: ${error.message}`) : error
  }
}

async function renderChapterPage(
  chapter: ParsedChapter,
  context: EssayPageContextValue,
  withStills: boolean,
): Promise<RenderedEssayPage> {
  const { essay, number } = chapter
  const { figures } = essay
  const data = await loadFigureHydrationData(essay)
  const keyMoments: Record<string, FigureKeyMomentStills> = {}
  for (const figure of withStills ? figures : [])
    keyMoments[figure.name] = await renderFigureStills(figure, getFigureScenario(data, figure), essay)
  const footer = (
    <>
      <ChapterNav current={number} />
      <ChapterEmbedCode chapter={chapter} />
    </>
  )
  const body = renderToStaticMarkup(
    <SiteRouter ssrPath={getEssayPath(chapter)}>
      <EssayPageLayout context={{ ...context, figures }} footer={footer}>
        <EssayArticle essay={essay} number={number} keyMoments={keyMoments} />
      </EssayPageLayout>
    </SiteRouter>,
  )
  return { path: getEssayPath(chapter), body, figureData: data, chapter }
}
