import { translate } from '../../lib/i18n.ts'

/** Translates a challenge text and renders its backtick spans as code. */
export const InlineCode = ({ text }: { text: string }) =>
  translate(text)
    .split('`')
    .map((part, i) =>
      i % 2 === 0 ? (
        part
      ) : (
        // oxlint-disable-next-line react/no-array-index-key -- the parts of a sentence are never reordered
        <code key={i} dir="ltr" className="font-mono text-[0.93em] font-semibold">
          {part}
        </code>
      ),
    )
