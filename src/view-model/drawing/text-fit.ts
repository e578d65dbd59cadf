/** Returns the width of one line of text. The page measures it in its own font. */
export type TextMeasure = (text: string, fontSize: number) => number

/** Text longer than this never fits on one line, so it is truncated without being measured in full. */
const MAX_CHARS = 400

/** Returns the text if it fits, or else its longest beginning that fits with an ellipsis. */
export function truncateToFit(text: string, fits: (text: string) => boolean): string {
  if (text.length <= MAX_CHARS && fits(text)) return text

  const truncate = (end: number) => `${text.slice(0, end)}…`
  let low = 1
  let high = Math.min(text.length, MAX_CHARS)
  while (high - low > 1) {
    const end = (low + high) >> 1
    if (fits(truncate(end))) low = end
    else high = end
  }
  return truncate(low)
}
