const DEFINITION = /\\(?:[gex]?def|(?:future)?let|(?:new|renew|provide)command|DeclareMathOperator)(?![a-zA-Z])/
const OTHER_ENVIRONMENT =
  /\\begin(?!\s*\{(?:(?:align|equation|gather)\*?|aligned|gathered|split|array|cases|[pbBvV]?matrix)\})/

/**
 * Throws if a short formula could take unbounded time or memory. A macro can double its argument in every expansion,
 * and an environment such as `alignat` takes any number of columns.
 */
export function assertBoundedTex(tex: string): void {
  if (DEFINITION.test(tex)) throw new Error('A slide cannot define commands')
  if (OTHER_ENVIRONMENT.test(tex)) throw new Error('Use the environment aligned, array, cases or matrix')
}
