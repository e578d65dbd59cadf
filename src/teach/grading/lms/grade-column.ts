import type { GradeColumn, LmsTable } from './table.ts'
import { normalizeStudentName } from './text.ts'

/** Returns the column for the grades, which may be a new one. Returns undefined if the lecturer must choose. */
export function chooseGradeColumn(table: LmsTable, title: string, gradeColumn?: string): GradeColumn | undefined {
  const { gradeColumns: columns, format } = table
  if (gradeColumn !== undefined) {
    const exact = columns.find((column) => column.title === gradeColumn)
    return exact ?? findByName(columns, gradeColumn) ?? findOrAddColumn(table, gradeColumn)
  }

  if (columns.length === 0) return findOrAddColumn(table, format === 'canvas' ? title || 'Faultline' : 'Grade')
  return columns.length === 1 ? columns[0] : findByName(columns, title)
}

/** Returns undefined unless exactly one column has the name. */
function findByName(columns: readonly GradeColumn[], name: string): GradeColumn | undefined {
  const matches = columns.filter((column) => hasName(column, name))
  return matches.length === 1 ? matches[0] : undefined
}

/** An LMS adds a prefix and a suffix to the name, as in "Assignment: Raft (Real)". */
function hasName({ title }: GradeColumn, name: string): boolean {
  const withoutPrefix = title.replace(/^[^:]*: /, '')
  return [title, withoutPrefix].some(
    (text) => normalizeStudentName(text.replace(/ \([^()]*\)$/, '')) === normalizeStudentName(name),
  )
}

function findOrAddColumn({ records, format }: LmsTable, title: string): GradeColumn {
  const header = records[0] ?? []
  const index = header.findIndex((cell) => cell.trim() === title)
  if (index >= 0) return { index, title }

  return { index: header.length, title, feedbackIndex: format === 'canvas' ? undefined : header.length + 1 }
}
