import { withNbspAroundOperators } from '#ui/browser/non-breaking-spaces.ts'
import { useOffers, usePlayerState } from '#ui/state/usePlayer.ts'
import { splitAtGlossaryTerms } from './terms.ts'
import { glossary } from './glossary.ts'
import { Prose } from '#ui/components/Prose.tsx'
import './terms.css'

/** Text whose glossary terms show a definition on hover, tap or focus. Renders plain text during playback. */
export function GlossaryText({ text, isTerm = false }: { text: string; isTerm?: boolean }) {
  const { status } = usePlayerState()
  // A module's “token” or “commit” may mean something else.
  const mayHaveOwnTerms = useOffers('derivedDisplay') && !isTerm
  const formatted = withNbspAroundOperators(text)
  if (status === 'playing' || mayHaveOwnTerms) return <Prose text={formatted} />
  return splitAtGlossaryTerms(formatted).map(({ text: part, term }, index) =>
    term ? (
      <dfn
        key={term}
        className="term"
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- keyboard focus shows the definition
        tabIndex={0}
        aria-description={glossary[term] ?? ''}
        data-definition={`${part}: ${glossary[term] ?? ''}`}
      >
        {part}
      </dfn>
    ) : (
      // oxlint-disable-next-line react/no-array-index-key -- text parts have no stable id
      <Prose key={index} text={part} />
    ),
  )
}
