import { splitAtNotation } from '#visualizer/base/ui/browser/notation.ts'

/** Renders text so that the browser's translation leaves its node names, identifiers and formulas unchanged. */
export function Prose({ text }: { text: string | undefined }) {
  const parts = splitAtNotation(text ?? '')
  if (parts.length <= 1) return text
  return (
    // One element, so that a flex container does not lay out the parts separately.
    <span>
      {parts.map((part, index) =>
        index % 2 === 0 ? (
          part
        ) : (
          // oxlint-disable-next-line react/no-array-index-key -- the parts have no identity and no state
          <span key={index} translate="no">
            {part}
          </span>
        ),
      )}
    </span>
  )
}
