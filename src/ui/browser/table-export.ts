import { escapeHtml } from './escape-html.ts'

export type SpreadsheetRows = readonly (readonly string[])[]

/** Matches the start of a spreadsheet formula, including full-width forms (OWASP, "CSV Injection"). */
const formulaStart = /^\p{C}*[=+\-@＝＋－＠]/u
/** Matches a formula after a character that a spreadsheet with other settings treats as a separator. */
const formulaAfterSeparator = /([,;\n])(?="*[=+\-@＝＋－＠])/gu

/** Prevents CSV injection by student text: puts an apostrophe, or a space within the cell, before any formula. */
export function sanitizeCsvCell(cell: string): string {
  const text = cell.trim().replaceAll(/\r\n?/g, '\n').replaceAll('\t', ' ').replaceAll(formulaAfterSeparator, '$1 ')
  return formulaStart.test(text) ? `'${text}` : text
}

/**
 * Formats a table as CSV (RFC 4180), with a BOM so that Excel detects UTF-8. The default separator is `;` in locales
 * with a decimal comma, as Excel expects. Every cell is quoted, so that no other character splits it.
 */
export function tableToCsv(table: SpreadsheetRows, separator = getLocaleSeparator()): string {
  const lines = table.map((row) =>
    row.map((cell) => `"${sanitizeCsvCell(cell).replaceAll('"', '""')}"`).join(separator),
  )
  return `\uFEFF${lines.join('\r\n')}\r\n`
}

const getLocaleSeparator = (): string => (new Intl.NumberFormat().format(1.5).includes(',') ? ';' : ',')

/** Sanitizes a cell and collapses its whitespace, because a pasted line break would start a new row. */
const toSingleLine = (cell: string): string => sanitizeCsvCell(cell).replaceAll(/\s+/g, ' ')

export const tableToTsv = (table: SpreadsheetRows): string =>
  table.map((row) => row.map(toSingleLine).join('\t')).join('\n')

export function tableToHtml(table: SpreadsheetRows): string {
  const rows = table.map(
    (row) => `<tr>${row.map((cell) => `<td>${escapeHtml(toSingleLine(cell))}</td>`).join('')}</tr>`,
  )
  return `<table>${rows.join('')}</table>`
}
