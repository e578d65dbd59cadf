/** How files start after they were decoded as UTF-8, which turns most other bytes into U+FFFD. */
const ARCHIVE_STARTS = {
  gzip: '\u001F\uFFFD',
  ZIP: 'PK\u0003\u0004',
  bzip2: 'BZh91AY',
  xz: '\uFFFD7zXZ',
  Zstandard: '(\uFFFD/\uFFFD',
}

const HEAD_CHARS = 1000

export interface BinaryContent {
  /** A noun phrase, such as `gzip-compressed data`. */
  readonly found: string
  /** A sentence without its period. */
  readonly remedy: string
}

/** Says what a file contains, if it was decoded as UTF-8 but is not UTF-8 text. */
export function findBinaryContent(text: string): BinaryContent | undefined {
  const head = text.slice(0, HEAD_CHARS)
  const [format] = Object.entries(ARCHIVE_STARTS).find(([, start]) => head.startsWith(start)) ?? []
  if (format) return { found: `${format}-compressed data`, remedy: 'Unpack the file first' }

  const hasNull = head.includes('\0')
  if (hasNull && head.startsWith('\uFFFD\uFFFD')) return { found: 'UTF-16 text', remedy: 'Save the file as UTF-8' }
  return hasNull || head.startsWith('%PDF-') ? { found: 'binary data', remedy: 'Choose a UTF-8 text file' } : undefined
}

/** Returns the error message for such a file. `name` has the quotation marks that the message needs. */
export function describeBinaryFile(name: string, text: string): string | undefined {
  const content = findBinaryContent(text)
  return content && `${name} contains ${content.found}. ${content.remedy}.`
}
