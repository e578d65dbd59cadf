import type { ChapterNumberAndName } from '../../view-model/essay/chapter-order.ts'

/** URLs of the lab and the book, relative to the current page. */
export interface BookUrls {
  /** The lab's URL, without query string or fragment. */
  readonly lab: string
  readonly contents: string
  readonly chapter: (chapter: ChapterNumberAndName) => string
}

/** The lab and book URLs for use on a page of the book. */
export const urlsRelativeToBookPage: BookUrls = {
  lab: '../',
  contents: './index.html',
  chapter: ({ name }) => `./${name}.html`,
}

/** Returns the lab URL for a figure. The chapter number lets the lab verify and trust the figure's text. */
export const getFigureLabUrl = ({ lab }: BookUrls, chapter: number | undefined): string =>
  chapter === undefined ? lab : `${lab}?figure-of=${chapter}`

/** True in the single-file build, where the app renders the book because there are no separate pages. */
export const isSingleFileBuild = import.meta.env.MODE === 'single-file'

/** Returns the lab and book URLs for use on the lab page. */
export const getUrlsRelativeToLabPage = (): BookUrls => ({
  lab: isSingleFileBuild ? location.pathname : './',
  contents: isSingleFileBuild ? '?essay' : './book/index.html',
  chapter: ({ name, number }) => (isSingleFileBuild ? `?essay=${number}` : `./book/${name}.html`),
})
