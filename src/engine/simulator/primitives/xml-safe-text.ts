import { invalidValueError, isRecord, formatPropertyPath } from '../scenario/errors.ts'

/**
 * Characters that make an SVG file invalid (control characters, lone surrogates and noncharacters; XML 1.0, section
 * 2.2), plus the bidi overrides, which would reverse the text that follows.
 */
const unsafeChars = /(?![\t\n\r])[\p{Cc}\p{Cs}\u202D\u202E\uFFFE\uFFFF]/gu

/** Replaces characters that are unsafe in SVG with the replacement character U+FFFD. */
export const toXmlSafeText = (text: string): string => text.replaceAll(unsafeChars, '\uFFFD')

/** Throws a `ScenarioError` if a string in `input` is unsafe in SVG. For input that the user typed. */
export function assertXmlSafeText(input: unknown, keys: readonly unknown[] = []): void {
  if (typeof input === 'string') {
    if (toXmlSafeText(input) === input) return
    throw invalidValueError(formatPropertyPath('', keys), input, 'text without control characters')
  }

  if (!isRecord(input) && !Array.isArray(input)) return

  const children = Array.isArray(input) ? input.entries() : Object.entries(input)
  for (const [key, child] of children) assertXmlSafeText(child, [...keys, key])
}
