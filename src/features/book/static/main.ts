import '@fontsource-variable/atkinson-hyperlegible-next'
import '@fontsource-variable/atkinson-hyperlegible-mono'
import '../../../ui/theme.css'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import { urlsFromBook, getFigureLabUrl } from '../urls.ts'
import { hydrateFigures } from '../interactive/hydrate.ts'
import type { FigureData } from '../chapter.ts'
import { acceptChapterFiles } from '../custom/file-drop.ts'
import { initEmbedCode, applyEmbedMode } from './embedding.ts'

/** Entry point of the book's static pages. Loads neither React nor the main app. */

const article = document.querySelector('article')
const figureJson = document.getElementById('cast')?.textContent
if (article && figureJson) {
  if ('embed' in document.documentElement.dataset) applyEmbedMode(article)
  hydrateFigures(article, JSON.parse(figureJson) as FigureData, {
    labUrl: getFigureLabUrl(urlsFromBook, Number(article.dataset['chapter'])),
    loadProtocol: ({ protocol }) => loadProtocol(protocol),
  })
  initEmbedCode()
}
acceptChapterFiles(urlsFromBook.lab)
