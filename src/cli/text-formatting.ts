import { formatNumber } from '../view-model/narration/format-metrics.ts'

export const formatVerdictMark = (holds: boolean | null): string => (holds === null ? '?' : holds ? '✓' : '✗')

/** Formats a count with its noun: `1 run`, `1,000 runs`. */
export const formatCountWithNoun = (count: number, singular: string, pluralForm = `${singular}s`): string =>
  `${formatNumber(count)} ${count === 1 ? singular : pluralForm}`

/** Formats a heading and its aligned rows. Returns no lines if there are no rows. */
export function formatTableSection(title: string, rows: readonly (readonly string[])[]): readonly string[] {
  return rows.length === 0 ? [] : ['', title, ...alignColumns(rows).map((line) => `  ${line}`)]
}

function alignColumns(rows: readonly (readonly string[])[]): readonly string[] {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)))
  return rows.map((row) =>
    row.map((cell, column) => (column === row.length - 1 ? cell : cell.padEnd(widths[column] ?? 0))).join('  '),
  )
}
