import { use } from 'react'
import type { Essay, LinkNode } from '../../../view-model/essay/essay.ts'
import { strings } from '../strings.ts'
import { BookContext } from './book-context.ts'
import { FigureBox, type KeyMoment } from './FigureBox.tsx'
import { getLinkUrl, Prose, InlineText } from './Prose.tsx'
import { splitIntoSegments } from './segments.ts'
import { LinkHost } from '../../../ui/components/LinkHost.tsx'

/* oxlint-disable react/no-array-index-key -- an essay is rendered once and never reordered */

interface ArticleProps {
  readonly essay: Essay
  /** Chapter number, or `undefined` for a custom essay. */
  readonly number: number | undefined
  readonly keyMoments?: Readonly<Record<string, KeyMoment>> | undefined
}

/** Renders an essay as static markup, once. `hydrateFigures` then makes it interactive. */
export function EssayArticle({ essay, number, keyMoments }: ArticleProps) {
  const { title, question, footerLinks, figures } = essay
  const { segments, takeaway } = splitIntoSegments(essay)
  const minutes = strings.minutes({ count: essay.minutes })
  return (
    <article data-chapter={number}>
      <EssayHeader
        kicker={number === undefined ? strings.fromFile({ minutes }) : strings.chapterAndMinutes({ number, minutes })}
        title={title}
        question={question}
      />
      {figures.length > 0 && <p className="essay-key">{strings.controlsHint()}</p>}
      {segments.map(({ heading, before, figure: name, pinned, after }, i) => {
        const figure = figures.find((candidate) => candidate.name === name)
        return (
          <section key={i} className="essay-scene">
            <Prose heading={heading} blocks={before} />
            {figure && (
              <div className="essay-held">
                <FigureBox figure={figure} keyMoment={keyMoments?.[figure.name]} />
                <Prose blocks={pinned} />
              </div>
            )}
            <Prose blocks={after} />
          </section>
        )
      })}
      <div className="essay-end">
        {takeaway && (
          <p className="essay-rule">
            <InlineText words={takeaway} />
          </p>
        )}
        {footerLinks.length > 0 && (
          <nav aria-label={strings.nextSteps()} className="essay-doors">
            {footerLinks.map((link, i) => (
              <FooterLink key={i} link={link} />
            ))}
          </nav>
        )}
      </div>
    </article>
  )
}

export const EssayHeader = ({ kicker, title, question }: Readonly<Record<'kicker' | 'title' | 'question', string>>) => (
  <div className="essay-head">
    <p className="essay-kicker">{kicker}</p>
    <h1>{title}</h1>
    <p className="essay-question">{question}</p>
  </div>
)

function FooterLink({ link }: { link: LinkNode }) {
  const context = use(BookContext)
  return (
    <a href={getLinkUrl(link, context)} data-next={link.is === 'essay' || undefined}>
      <small>
        {link.is === 'essay' && strings.chapter({ number: link.chapter })}
        {link.is === 'scenario' && strings.inTheLab()}
        {link.is === 'web' && <LinkHost url={link.url} />}
      </small>{' '}
      <InlineText words={link.words} />
    </a>
  )
}
