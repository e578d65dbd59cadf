const MAX_SERVERS = 25
const MAX_NAME_LENGTH = 40

/** Returns the id that a run gives to the server at an index of the case. */
export const serverIndexToNodeId = (index: number): string => `n${index + 1}`

/** Returns a sentence if a run cannot show servers with these names. */
export function explainUnsupportedServers(names: readonly string[]): string | undefined {
  if (names.length > MAX_SERVERS) return `A run from the worksheet has at most ${MAX_SERVERS} servers.`
  if (names.some(({ length }) => length > MAX_NAME_LENGTH))
    return `In a run, a name has at most ${MAX_NAME_LENGTH} characters.`
  return undefined
}
