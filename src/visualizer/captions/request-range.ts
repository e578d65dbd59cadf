/** Splits `x = 51` into `x = ` and 51. */
const splitTrailingNumber = (text: string): readonly [stem: string, number: number] | undefined => {
  const [, prefix, digits] = /^(.*[^\w.-])?(\d+)$/.exec(text) ?? []
  return digits === undefined ? undefined : [prefix ?? '', Number(digits)]
}

const MAX_LISTED = 3

/** Formats requests as a range such as `x = 1–51`. Non-consecutive ones are listed, or abbreviated if many. */
export function formatRequestRange(texts: readonly string[]): string {
  const unique = [...new Set(texts)]
  const first = unique[0] ?? ''
  const last = unique.at(-1) ?? first
  if (unique.length < 2) return first
  const numbers = unique.map(splitTrailingNumber)
  const [prefix = '', from = 0] = numbers[0] ?? []
  if (numbers.every((parts, i) => parts?.[0] === prefix && parts[1] === from + i)) {
    return `${prefix}${from}–${from + unique.length - 1}`
  }
  const hasSamePrefix = numbers.every((parts) => parts?.[0] === prefix)
  const short = hasSamePrefix ? unique.map((text) => text.slice(prefix.length)) : unique
  if (short.length > MAX_LISTED) return `${short.length} between ${first} and ${short.at(-1) ?? last}`
  return `${hasSamePrefix ? prefix : ''}${short.join(', ')}`
}
