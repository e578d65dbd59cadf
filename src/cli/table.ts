import { formatNumber } from '../view-model/narration/format-metrics.ts'

/** What people read where `--json` was not asked for: its marks, numbers and columns. */

export const mark = (holds: boolean | null): string => (holds === null ? '?' : holds ? '✓' : '✗')

/** A count with its noun: `1 run`, `1,000 runs`. */
export const plural = (count: number, one: string, many = `${one}s`): string =>
  `${formatNumber(count)} ${count === 1 ? one : many}`

/** A heading and its rows; nothing where there are none. */
export function section(title: string, rows: readonly (readonly string[])[]): readonly string[] {
  return rows.length === 0 ? [] : ['', title, ...columns(rows).map((line) => `  ${line}`)]
}

function columns(rows: readonly (readonly string[])[]): readonly string[] {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)))
  return rows.map((row) =>
    row.map((cell, column) => (column === row.length - 1 ? cell : cell.padEnd(widths[column] ?? 0))).join('  '),
  )
}
