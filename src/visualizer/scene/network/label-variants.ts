/** Messages with longer labels are drawn without one. */
export const MAX_LABEL_CHARS = 60

const TERM_SUFFIX = /, (?:term|epoch|view) \d+\??$/

/** Removes a trailing term, epoch or view: `Append x = 7, term 4` → `Append x = 7`. */
export const stripTermNumberSuffix = (text: string): string => text.replace(TERM_SUFFIX, '')

/** Returns a message's label and its shorter forms: without the term, then only the name, such as `AppendEntries`. */
export function getLabelVariants(text: string): readonly string[] {
  const brief = stripTermNumberSuffix(text)
  const name = /^[A-Z][A-Za-z-]+(?=\()/.exec(brief)?.[0] ?? brief
  return [...new Set([text, brief, name])].filter(({ length }) => length <= MAX_LABEL_CHARS)
}
