import { use, type ReactNode } from 'react'
import { Logo } from '../../../ui/components/Icon.tsx'
import { strings } from '../strings.ts'
import { AroundContext, type Around } from './around.ts'
import { Head } from './Article.tsx'

/** What stands around every page of the book. */
export function Book({ around, foot, children }: { around: Around; foot?: ReactNode; children: ReactNode }) {
  const { lab, contents } = around.addresses
  return (
    <AroundContext value={around}>
      <div className="book">
        <header className="book-header">
          <a href={lab}>
            <Logo />
            {strings.faultline()}
          </a>
          <a href={contents}>{strings.theBook()}</a>
          <a href={lab}>{strings.openLab()}</a>
        </header>
        <main>{children}</main>
        {foot !== undefined && <footer className="book-footer">{foot}</footer>}
      </div>
    </AroundContext>
  )
}

/** The book's first page: each chapter with its question. `lead`: what is said above them. */
export function Contents({ lead = strings.bookQuestion() }: { lead?: string | undefined }) {
  const { covers, addresses } = use(AroundContext)
  return (
    <>
      <Head kicker={strings.theBook()} title={strings.bookTitle()} question={lead} />
      <ol className="book-contents">
        {covers.map((cover) => (
          <li key={cover.number}>
            <a href={addresses.chapter(cover)}>
              <span>{cover.number}</span> <b>{cover.title}</b> <small>{strings.min({ count: cover.minutes })}</small>{' '}
              <span>{cover.question}</span>
            </a>
          </li>
        ))}
      </ol>
    </>
  )
}

export function OtherChapters({ current }: { current: number | undefined }) {
  const { covers, addresses } = use(AroundContext)
  return (
    <nav aria-label={strings.chapters()}>
      <ol>
        {covers.map((cover) => (
          <li key={cover.number}>
            <a href={addresses.chapter(cover)} aria-current={cover.number === current ? 'page' : undefined}>
              <span>{cover.number}</span> {cover.title}
            </a>
          </li>
        ))}
      </ol>
    </nav>
  )
}

/** For the keyboard, and where nothing can be dragged. `features/book/custom/files.ts` listens to it. */
export const ChooseChapter = () => (
  <p>
    <label>
      {strings.chooseFile()} <input type="file" data-chapter-file="" />
    </label>
  </p>
)
