const userFacingErrors = ['LinkError', 'ScenarioError', 'FileError', 'HistoryError', 'UsageError']

/** Describes what is wrong with an error thrown for hostile input. Returns `''` for a clear, user-facing error. */
export function findErrorDefect(error: unknown): string {
  if (!(error instanceof Error)) return `thrown: ${String(error).slice(0, 300)}`
  const { name, message, stack = '' } = error
  if (!userFacingErrors.includes(name)) return `uncaught: ${stack.slice(0, 1200)}`
  if (message.length > 1500) return `a refusal of ${message.length} characters: ${message.slice(0, 300)}`
  const isClear =
    message.length > 20 &&
    // Ignore quoted text: it echoes the input, which may contain these words.
    !/undefined|\[object|NaN/.test(message.replaceAll(/["'“`].*["'”`]/gs, ''))
  return isClear ? '' : `an unclear refusal: ${message}`
}
