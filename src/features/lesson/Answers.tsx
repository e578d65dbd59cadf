import type { StopAnswer } from '../../runtime/player/session.ts'
import { formatTime } from '../../view-model/scene/display-names.ts'
import { Button } from '../../ui/components/Button.tsx'
import { usePlayer, usePlayerState } from '../../ui/state/usePlayer.ts'
import { GlossaryText } from './glossary/GlossaryText.tsx'
import { partsOf } from './glossary/terms.ts'
import { strings } from './strings.ts'
import './lesson.css'

interface AnswersProps {
  readonly options: readonly string[]
  readonly onAnswer: (answer: StopAnswer) => unknown
}

/** Predict, then observe: what can be answered to the question that stands under the stage. */
export function Answers({ options, onAnswer }: AnswersProps) {
  const player = usePlayer()
  const { at } = usePlayerState()
  return (
    <section aria-label={strings.answers()} className="page-timeline answers">
      <ol className="answers-list">
        {options.map((say, place) => (
          <li key={say}>
            <button type="button" className="answer" onClick={() => onAnswer(place)}>
              {say}
            </button>
          </li>
        ))}
      </ol>
      <p className="answers-foot">
        <span className="answers-when">{strings.stopped({ time: formatTime(at, player.run().plan) })}</span>
        <Terms of={options} />
        <Button variant="link" onClick={() => onAnswer('skip')}>
          {strings.justShowMe()}
        </Button>
      </p>
    </section>
  )
}

/** A button has no room for them: what the answers speak of is explained below. */
function Terms({ of: options }: { of: readonly string[] }) {
  const terms = partsOf(options.join('. ')).flatMap(({ text, term }) => (term ? [text.toLowerCase()] : []))
  return (
    terms.length > 0 && (
      <span className="answers-terms">
        <GlossaryText text={strings.whatIs({ terms: terms.join(', ') })} />
      </span>
    )
  )
}
