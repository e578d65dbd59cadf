/** Formats a list as `a`, `a and b` or `a, b and c`. */
export const joinWithAnd = (items: readonly (string | number)[]): string =>
  items.length < 2 ? items.join() : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`

/** Formats a count as `1 write` or `2 writes`. */
export const countWithNoun = (count: number, noun: string, plural = `${noun}s`): string =>
  `${count} ${count === 1 ? noun : plural}`

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

/** Formats a value, with only commas between the items of a list: `1,2,null`. */
export const formatFlatValue = (value: unknown): string =>
  Array.isArray(value) ? value.map(formatFlatValue).join(',') : String(value)
