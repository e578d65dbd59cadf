/** Formats a list as `a`, `a and b` or `a, b and c`. */
export const joinWithAnd = (items: readonly (string | number)[]): string =>
  items.length < 2 ? items.join() : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`

/** Formats a count as `1 write` or `2 writes`. */
export const countWithNoun = (count: number, noun: string, plural = `${noun}s`): string =>
  `${count} ${count === 1 ? noun : plural}`
