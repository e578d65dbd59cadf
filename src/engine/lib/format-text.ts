/** Formats a list as `a`, `a and b` or `a, b and c`. */
export const joinWithAnd = (items: readonly (string | number)[]): string =>
  items.length < 2 ? items.join() : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`

/** Chooses the singular or the plural form of a phrase. */
export const plural = (count: number, one: string, other: string): string => (count === 1 ? one : other)

/** Formats a count as `1 write` or `2 writes`. */
export const countWithNoun = (count: number, noun: string, nouns = `${noun}s`): string =>
  `${count} ${plural(count, noun, nouns)}`

/** Formats a complete count as `both` or `all 3`. */
export const formatAll = (count: number): string => (count === 2 ? 'both' : `all ${count}`)

/** Substitutes placeholders such as `{node}`. One without a value is left in place, so that the bug is visible. */
export const fillTemplate = (text: string, values: Readonly<Record<string, string | number>>): string =>
  text.replaceAll(/\{(\w+)\}/g, (placeholder, key: string) => String(values[key] ?? placeholder))

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

/** Formats a value, with only commas between the items of a list: `1,2,nothing`. */
export function formatFlatValue(value: unknown): string {
  const shown: unknown = value ?? 'nothing'
  return Array.isArray(shown) ? shown.map(formatFlatValue).join(',') : String(shown)
}
