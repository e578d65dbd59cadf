import { use, type CSSProperties } from 'react'
import type { StaticStage } from '../../../ui/stage/render-static.ts'
import type { Figure, FigureCaption } from '../../../view-model/essay/figure.ts'
import { Icon } from '../../../ui/components/Icon.tsx'
import { strings } from '../strings.ts'
import { AroundContext } from './around.ts'
import { addressOf, longestOf } from './Prose.tsx'

/** The boxes for which stills are drawn, in px; they grow and shrink with the page. */
export const stillSizes = {
  narrow: { width: 390, height: 330 },
  wide: { width: 720, height: 490 },
} as const

/** A figure's telling moment, and what it says there. */
export interface KeyMoment extends Readonly<Record<keyof typeof stillSizes, StaticStage>> {
  readonly sentence: FigureCaption
}

/** A figure before it runs. `telling`: what is seen of it until then, without a script, and on paper. */
export function FigureBox({ figure, telling }: { figure: Figure; telling: KeyMoment | undefined }) {
  const around = use(AroundContext)
  const { name, scenario } = figure
  return (
    <figure id={`figure-${name}`} aria-labelledby={`said-${name}`} className="essay-figure" data-name={name}>
      <div className="essay-stage">
        {telling && <Picture of={name} size="narrow" telling={telling} />}
        {telling && <Picture of={name} size="wide" telling={telling} />}
        {/* oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- SVG has no such tag, and its own role hides the things inside */}
        <svg className="stage essay-live" role="group" aria-label={strings.stage()} />
        <span className="essay-way" />
      </div>
      <figcaption>
        <p
          id={`said-${name}`}
          className="essay-said"
          data-longest={`${figure.runs === 'whole' ? strings.inTheEnd() : ''} ${longestSentence(figure)}`}
        >
          {telling && (
            <span className="essay-told">
              <b>{telling.sentence.lead}</b>
              {telling.sentence.rest}
            </span>
          )}
          <span className="essay-live" data-before={strings.inTheEnd()} />
        </p>
        <div className="essay-tools">
          <button type="button" data-tool="play" hidden={figure.strip !== undefined}>
            <Icon name="pause" size={16} />
            <Icon name="play" size={16} />
            <span>{strings.play()}</span>
          </button>
          <button type="button" data-tool="back" aria-disabled="true" aria-keyshortcuts="U" tabIndex={-1}>
            <Icon name="undo" size={16} />
            <span>{strings.takeBack()}</span>
          </button>
          <a data-tool="lab" href={addressOf({ is: 'scenario', scenario, words: [] }, around)}>
            <span>{strings.openInLab()}</span>
            <Icon name="outside" size={16} />
          </a>
        </div>
      </figcaption>
    </figure>
  )
}

/** Its sentence says what it shows. */
function Picture({ of, size, telling }: { of: string; size: keyof typeof stillSizes; telling: KeyMoment }) {
  const { markup, unit, small } = telling[size]
  const { width, height } = stillSizes[size]
  // Patterns are found by their ids, in the whole page.
  const own = markup.replaceAll(/ id="|url\(#/g, `$&${of}-${size}-`)
  return (
    <svg
      aria-hidden="true"
      className="stage essay-still"
      data-for={size}
      data-figure="seen"
      data-resting=""
      viewBox={`0 0 ${width} ${height}`}
      style={{ '--u': unit, '--small': small } as CSSProperties}
      dangerouslySetInnerHTML={{ __html: own }}
    />
  )
}

/** With three digits for whatever is counted. */
const longestSentence = ({ says: sayings }: Figure): string =>
  longestOf(
    sayings.map(({ say }) =>
      say
        .replaceAll('**', '')
        .replaceAll(/\{[^}]*\|([^|}]*)\}/g, '$1')
        .replaceAll(/\{[^}]*\}/g, '000'),
    ),
  )
