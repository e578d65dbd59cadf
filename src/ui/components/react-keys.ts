/** Returns a React key for each text: the text followed by its occurrence number. */
export function toUniqueKeys(texts: readonly string[]): readonly string[] {
  const counts = new Map<string, number>()
  return texts.map((text) => {
    const count = (counts.get(text) ?? 0) + 1
    counts.set(text, count)
    return `${text}${count}`
  })
}
