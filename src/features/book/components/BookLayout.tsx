import { use, type ReactNode } from 'react'
import { Logo } from '../../../ui/components/Icon.tsx'
import { strings } from '../strings.ts'
import { BookContext, type BookContextValue } from './book-context.ts'
import { EssayHeader } from './EssayArticle.tsx'

export function BookLayout({
  context,
  footer,
  children,
}: {
  context: BookContextValue
  footer?: ReactNode
  children: ReactNode
}) {
  const { lab, contents } = context.urls
  return (
    <BookContext value={context}>
      <div className="book">
        <header className="book-header">
          <a href={lab}>
            <Logo />
            {strings.faultline()}
          </a>
          <a href={contents}>{strings.book()}</a>
          <a href={lab}>{strings.openLab()}</a>
        </header>
        <main>{children}</main>
        {footer !== undefined && <footer className="book-footer">{footer}</footer>}
      </div>
    </BookContext>
  )
}

export function TableOfContents({ lead = strings.bookQuestion() }: { lead?: string | undefined }) {
  const { covers, urls } = use(BookContext)
  return (
    <>
      <EssayHeader kicker={strings.book()} title={strings.bookTitle()} question={lead} />
      <ol className="book-contents">
        {covers.map((cover) => (
          <li key={cover.number}>
            <a href={urls.chapter(cover)}>
              <span>{cover.number}</span> <b>{cover.title}</b>{' '}
              <small>{strings.minutesShort({ count: cover.minutes })}</small> <span>{cover.question}</span>
            </a>
          </li>
        ))}
      </ol>
    </>
  )
}

export function ChapterNav({ current }: { current: number | undefined }) {
  const { covers, urls } = use(BookContext)
  return (
    <nav aria-label={strings.chapters()}>
      <ol>
        {covers.map((cover) => (
          <li key={cover.number}>
            <a href={urls.chapter(cover)} aria-current={cover.number === current ? 'page' : undefined}>
              <span>{cover.number}</span> {cover.title}
            </a>
          </li>
        ))}
      </ol>
    </nav>
  )
}

/** File picker for opening a custom chapter without drag and drop. `listenForChapterFileDrops` handles its changes. */
export const ChapterFileInput = () => (
  <p>
    <label>
      {strings.chooseFile()} <input type="file" data-chapter-file="" />
    </label>
  </p>
)
