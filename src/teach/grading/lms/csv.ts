// oxlint-disable-next-line typescript/triple-slash-reference -- Every project that imports this file needs the types.
/// <reference path="./papaparse.d.ts" />
import Papa from 'papaparse'

export interface CsvDialect {
  readonly delimiter: string
  readonly newline: string
  /** Excel reads a file as UTF-8 only if it starts with a byte order mark. */
  readonly hasByteOrderMark: boolean
}

export const DEFAULT_CSV_DIALECT: CsvDialect = { delimiter: ',', newline: '\r\n', hasByteOrderMark: true }

export interface ParsedCsv {
  readonly records: readonly (readonly string[])[]
  readonly dialect: CsvDialect
  /** The index of the first record with unbalanced quotes or with more cells than the header. */
  readonly malformedRecord: number | undefined
}

/** Parses a table whose delimiter is a comma, a semicolon or a tab. Line endings may be mixed. */
export function parseCsv(source: string, hasByteOrderMark: boolean): ParsedCsv {
  const { text, newline } = normalizeNewlines(source.replace(/^(?:sep=.)?[\r\n]+/, ''))
  const delimiter = guessDelimiter(text)
  const { data: records, errors } = Papa.parse(text, { delimiter, newline: '\n' })
  return {
    records,
    dialect: { delimiter, newline, hasByteOrderMark },
    malformedRecord: errors[0] ? (errors[0].row ?? 0) : findOverlongRecord(records),
  }
}

/** Replaces each line ending outside quoted cells with `\n`. `newline` is the first one that the source had. */
function normalizeNewlines(source: string) {
  let newline: string | undefined
  const text = source.replaceAll(/(?<![^,;\t\r\n])(?:"[^"]*")+|\r\n?|\n/g, (match) => {
    if (match.startsWith('"')) return match
    newline ??= match
    return '\n'
  })
  return { text, newline: newline ?? '\r\n' }
}

/** Returns the delimiter that gives the header the most columns. */
function guessDelimiter(text: string): string {
  const countColumns = (delimiter: string): number => {
    const { data, errors } = Papa.parse(text.slice(0, 100_000), { delimiter, newline: '\n', preview: 1 })
    return errors.length > 0 ? 0 : (data[0]?.length ?? 0)
  }
  return [',', ';', '\t'].reduce((best, next) => (countColumns(next) > countColumns(best) ? next : best))
}

function findOverlongRecord(records: ParsedCsv['records']): number | undefined {
  const index = records.findIndex((record) => record.slice(records[0]?.length).some((cell) => cell !== ''))
  return index < 0 ? undefined : index
}

export const formatCsv = (records: readonly (readonly string[])[], dialect: CsvDialect): string =>
  (dialect.hasByteOrderMark ? '\uFEFF' : '') + Papa.unparse(records, dialect)

/** Matches the start of a spreadsheet formula, including full-width forms (OWASP, "CSV Injection"). */
const formulaStart = /^\p{C}*[=+\-@＝＋－＠]/u
/** Matches a formula after a character that a spreadsheet with other settings treats as a separator. */
const formulaAfterSeparator = /([,;\n])(?="*[=+\-@＝＋－＠])/gu

/** Prevents CSV injection by student text: puts an apostrophe, or a space within the cell, before any formula. */
export function escapeCsvFormula(cell: string): string {
  const text = cell.trim().replaceAll(/\r\n?/g, '\n').replaceAll('\t', ' ').replaceAll(formulaAfterSeparator, '$1 ')
  return formulaStart.test(text) ? `'${text}` : text
}
