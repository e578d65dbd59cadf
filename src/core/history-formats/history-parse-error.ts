import { getSourceLocation, type SourceLocation, type SourceText } from './source-text.ts'
import { truncate } from '../../lib/truncate.ts'

const MAX_EXCERPT_LENGTH = 400
const excerpt = (text: string): string => truncate(text, MAX_EXCERPT_LENGTH)

/** A parse error in a history file. The message gives the location, what was found and what was expected. */
export class HistoryParseError extends Error {
  override readonly name = 'HistoryError'

  constructor(file: string, { line, column }: SourceLocation, found: string, expected: string) {
    super(`${file}, line ${line}, column ${column}: ${excerpt(found)}; expected ${excerpt(expected)}`)
  }
}

export const historyErrorAt = (
  source: SourceText,
  offset: number,
  found: string,
  expected: string,
): HistoryParseError => new HistoryParseError(source.name, getSourceLocation(source, offset), found, expected)
