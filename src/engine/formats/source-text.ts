export interface NamedSourceText {
  readonly name: string
  readonly text: string
  /** The number of the first line. Greater than 1 if `text` is an excerpt of a longer file. */
  readonly firstLine: number
}

/** A 1-based position in a file. Columns count UTF-16 code units. */
export interface SourceLocation {
  readonly line: number
  readonly column: number
}

export function getSourceLocation({ text, firstLine }: Omit<NamedSourceText, 'name'>, offset: number): SourceLocation {
  const lines = new OffsetToLineConverter(text)
  return { line: firstLine - 1 + lines.lineAt(offset), column: offset - lines.lineStart + 1 }
}

/** Converts offsets to line numbers in a single pass. Offsets must be queried in ascending order. */
export class OffsetToLineConverter {
  lineStart = 0
  private line = 1
  private readonly text: string

  constructor(text: string) {
    this.text = text
  }

  lineAt(offset: number): number {
    for (;;) {
      const end = this.text.indexOf('\n', this.lineStart)
      if (end < 0 || end >= offset) return this.line
      this.lineStart = end + 1
      this.line++
    }
  }
}

export function* splitSourceLines({ name, text, firstLine }: NamedSourceText): Generator<NamedSourceText, void> {
  for (let start = 0, line = firstLine; start < text.length; line++) {
    const newline = text.indexOf('\n', start)
    const end = newline < 0 ? text.length : newline
    yield { name, text: text.slice(start, end), firstLine: line }
    start = end + 1
  }
}

/** Quotes up to 20 characters at `offset`, for an error message. */
export function quoteSourceAtOffset(text: string, offset: number): string {
  if (offset >= text.length) return 'the end of the file'
  const [rest = ''] = text.slice(offset, offset + 20).split('\n')
  return `'${rest.trimEnd()}'`
}
