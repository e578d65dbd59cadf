import type { GradeColumn, LmsTable } from './table.ts'
import { normalizeStudentName } from './text.ts'

/** Returns the column for the grades, which may be a new one. Returns undefined if the lecturer must choose. */
export function chooseGradeColumn(table: LmsTable, title: string, gradeColumn?: string): GradeColumn | undefined {
  const { gradeColumns: columns, format } = table
  const header = table.records[0] ?? []
  const create = (name: string): GradeColumn => {
    const found = header.findIndex((cell) => cell.trim() === name)
    if (found >= 0) return { index: found, title: name }
    return { index: header.length, title: name, feedbackIndex: format === 'canvas' ? undefined : header.length + 1 }
  }
  const named = (name: string): GradeColumn[] =>
    columns.filter(
      (column) =>
        normalizeStudentName(column.title.replace(/ \([^()]*\)$/, '')) === normalizeStudentName(name) ||
        normalizeStudentName(column.title.replace(/^[^:]*: /, '').replace(/ \([^()]*\)$/, '')) ===
          normalizeStudentName(name),
    )
  const only = (list: readonly GradeColumn[]): GradeColumn | undefined => (list.length === 1 ? list[0] : undefined)
  if (gradeColumn !== undefined)
    return columns.find((column) => column.title === gradeColumn) ?? only(named(gradeColumn)) ?? create(gradeColumn)
  if (columns.length === 0) return create(format === 'canvas' ? title || 'Faultline' : 'Grade')
  return only(columns) ?? only(named(title))
}
