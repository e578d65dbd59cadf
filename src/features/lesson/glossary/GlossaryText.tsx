import { withNonBreakingOperators } from '../../../ui/browser/non-breaking-spaces.ts'
import { usePlayerState } from '../../../ui/state/usePlayer.ts'
import { partsOf } from './terms.ts'
import { strings } from './entries.ts'
import './terms.css'

/** A sentence whose terms say what they mean, to whoever points at them, taps them or comes by with the keyboard. While the run plays nobody could. */
export function GlossaryText({ text }: { text: string }) {
  const { status } = usePlayerState()
  const whole = withNonBreakingOperators(text)
  if (status === 'playing') return whole
  return partsOf(whole).map(({ text: words, term }, place) =>
    term ? (
      <dfn
        key={term}
        className="term"
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- whoever has the focus on it is told what it means
        tabIndex={0}
        aria-description={strings[term]()}
        data-gloss={`${words}: ${strings[term]()}`}
      >
        {words}
      </dfn>
    ) : (
      // oxlint-disable-next-line react/no-array-index-key -- the parts of a sentence have no names
      <span key={place}>{words}</span>
    ),
  )
}
