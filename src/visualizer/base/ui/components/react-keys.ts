/** Turns texts that may repeat into unique React keys: `['a', 'b', 'a']` becomes `['a1', 'b1', 'a2']`. */
export function toUniqueKeys(texts: readonly string[]): readonly string[] {
  const counts = new Map<string, number>()
  return texts.map((text) => {
    const count = (counts.get(text) ?? 0) + 1
    counts.set(text, count)
    return `${text}${count}`
  })
}
