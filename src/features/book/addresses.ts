import type { ChapterId } from '../../view-model/essay/chapter-order.ts'

/** Where the lab and the book are, seen from one page. */
export interface Addresses {
  /** Without query or link. */
  readonly lab: string
  readonly contents: string
  readonly chapter: (chapter: ChapterId) => string
}

export const fromBook: Addresses = {
  lab: '../',
  contents: './index.html',
  chapter: ({ name }) => `./${name}.html`,
}

/** The address at which a figure opens. It names the chapter, if it is one of the book: its words are then no stranger's. */
export const labFrom = ({ lab }: Addresses, chapter: number | undefined): string =>
  chapter === undefined ? lab : `${lab}?figure-of=${chapter}`

/** The page in one file has no others beside it, and shows the book itself. */
export const isOneFile = import.meta.env.MODE === 'single-file'

export const fromLab = (): Addresses => ({
  lab: isOneFile ? location.pathname : './',
  contents: isOneFile ? '?essay' : './book/index.html',
  chapter: ({ name, number }) => (isOneFile ? `?essay=${number}` : `./book/${name}.html`),
})
