/** Returns the name most similar to `text`, ignoring case, or undefined if none is close enough. */
export function findClosestMatch(text: string, names: readonly string[]): string | undefined {
  const query = text.toLowerCase()
  const maxDistance = Math.max(1, Math.floor(query.length / 3))

  // The lengths rule out most names, which keeps a very long text from taking seconds.
  const [best] = names
    .filter((name) => Math.abs(name.length - text.length) <= maxDistance)
    .map((name) => ({ name, distance: editDistance(query, name.toLowerCase()) }))
    .filter((candidate) => candidate.distance <= maxDistance)
    .toSorted((a, b) => a.distance - b.distance)
  return best?.name
}

/** Returns the Levenshtein distance between two strings (Levenshtein 1966). */
function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, index) => index)
  for (let i = 1; i <= a.length; i++) {
    const next = [i]
    for (let j = 1; j <= b.length; j++) {
      const substitution = (row[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1)
      next.push(Math.min(substitution, (row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1))
    }
    row = next
  }
  return row[b.length] ?? 0
}
