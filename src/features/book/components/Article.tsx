import { use } from 'react'
import type { Essay, LinkNode } from '../../../view-model/essay/essay.ts'
import { strings } from '../strings.ts'
import { AroundContext } from './around.ts'
import { FigureBox, type KeyMoment } from './FigureBox.tsx'
import { addressOf, Prose, Said } from './Prose.tsx'
import { scenesOf } from './scenes.ts'
import { LinkHost } from '../../../ui/components/LinkHost.tsx'

/* oxlint-disable react/no-array-index-key -- an essay is rendered once, and nothing in it moves */

interface ArticleProps {
  readonly essay: Essay
  /** Its place in the book; undefined for somebody's own. */
  readonly number: number | undefined
  /** By figure. */
  readonly tellings?: Readonly<Record<string, KeyMoment>> | undefined
}

/** An essay as it stands without a script. It is never rendered again: `features/book/interactive/hydrate.ts` takes it from there. */
export function Article({ essay, number, tellings }: ArticleProps) {
  const { title, question, footerLinks: doors, figures } = essay
  const { scenes, rule } = scenesOf(essay)
  const minutes = strings.minutes({ count: essay.minutes })
  return (
    <article data-chapter={number}>
      <Head
        kicker={number === undefined ? strings.fromFile({ minutes }) : strings.chapterAndMinutes({ number, minutes })}
        title={title}
        question={question}
      />
      {figures.length > 0 && <p className="essay-key">{strings.key()}</p>}
      {scenes.map(({ heading, before, figure: name, held, after }, i) => {
        const figure = figures.find((each) => each.name === name)
        return (
          <section key={i} className="essay-scene">
            <Prose heading={heading} blocks={before} />
            {figure && (
              <div className="essay-held">
                <FigureBox figure={figure} telling={tellings?.[figure.name]} />
                <Prose blocks={held} />
              </div>
            )}
            <Prose blocks={after} />
          </section>
        )
      })}
      <div className="essay-end">
        {rule && (
          <p className="essay-rule">
            <Said words={rule} />
          </p>
        )}
        {doors.length > 0 && (
          <nav aria-label={strings.whereNext()} className="essay-doors">
            {doors.map((door, i) => (
              <Door key={i} door={door} />
            ))}
          </nav>
        )}
      </div>
    </article>
  )
}

export const Head = ({ kicker, title, question }: Readonly<Record<'kicker' | 'title' | 'question', string>>) => (
  <div className="essay-head">
    <p className="essay-kicker">{kicker}</p>
    <h1>{title}</h1>
    <p className="essay-question">{question}</p>
  </div>
)

function Door({ door }: { door: LinkNode }) {
  const around = use(AroundContext)
  return (
    <a href={addressOf(door, around)} data-next={door.is === 'essay' || undefined}>
      <small>
        {door.is === 'essay' && strings.chapter({ number: door.chapter })}
        {door.is === 'scenario' && strings.inTheLab()}
        {door.is === 'web' && <LinkHost url={door.url} />}
      </small>{' '}
      <Said words={door.words} />
    </a>
  )
}
