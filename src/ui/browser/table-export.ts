import { escaped } from './escape-html.ts'

/** Rows of cells, as people copy them into a spreadsheet or open them with one. */
export type Table = readonly (readonly string[])[]

/**
 * What a spreadsheet takes for a formula, and runs, also in the wide forms of East Asian keyboards. (OWASP, "CSV Injection".) An
 * apostrophe makes it a text.
 */
const asFormula = /^\p{C}*[=+\-@＝＋－＠]/u
/** The same behind a sign that parts cells where somebody opens the file with other settings than ours: a blank is enough. */
const asFormulaWithin = /([,;\n])(?="*[=+\-@＝＋－＠])/gu

/** Of students' texts none is to do anything on the machine of whoever marks them. */
export function harmless(cell: string): string {
  const text = cell.trim().replaceAll(/\r\n?/g, '\n').replaceAll('\t', ' ').replaceAll(asFormulaWithin, '$1 ')
  return asFormula.test(text) ? `'${text}` : text
}

/**
 * RFC 4180, with the mark by which Excel knows UTF-8. Where numbers have a comma, Excel expects a semicolon between cells; all others find
 * out. Every cell is quoted, so that no other sign parts it.
 */
export function csvOf(table: Table, separator = separatorHere()): string {
  const lines = table.map((row) => row.map((cell) => `"${harmless(cell).replaceAll('"', '""')}"`).join(separator))
  return `\uFEFF${lines.join('\r\n')}\r\n`
}

const separatorHere = (): string => (new Intl.NumberFormat().format(1.5).includes(',') ? ';' : ',')

/** On the clipboard a line break would begin another row. */
const onOneLine = (cell: string): string => harmless(cell).replaceAll(/\s+/g, ' ')

export const textOf = (table: Table): string => table.map((row) => row.map(onOneLine).join('\t')).join('\n')

export function htmlOf(table: Table): string {
  const rows = table.map((row) => `<tr>${row.map((cell) => `<td>${escaped(onOneLine(cell))}</td>`).join('')}</tr>`)
  return `<table>${rows.join('')}</table>`
}
