/** Turns a class's results into marked, scored rows, and into the table that the LMS imports. */
import { plural } from '#lib/format-text.ts'
import { groupBy } from '#lib/lists.ts'
import { normalizeStudentId } from '#lib/student-id.ts'
import { truncate } from '#lib/truncate.ts'
import { createUngradedResult, type SubmissionResult } from '../submission.ts'
import { DEFAULT_CSV_DIALECT, formatCsv, escapeCsvFormula } from './csv.ts'
import { containsFeedback, mergeFeedback, readAutomaticGrade } from './feedback-cell.ts'
import {
  createGradeMatcher,
  describePassMark,
  findSchemeProblem,
  formatGrade,
  formatPoints,
  isSameGrade,
} from './grading-scheme.ts'
import { type GradeColumn, type LmsTable } from './table.ts'
import type { SubmissionRow, ClassSubmissions } from './class-submissions.ts'
import { normalizeStudentName } from './text.ts'

export const gradebookFlagLabels = {
  missing: 'Missing',
  unreadable: 'Unreadable',
  'not-graded': 'Not graded',
  late: 'Late',
  draft: 'Draft',
  identical: 'Identical',
  'other-name': 'Classmate’s name',
  'same-name': 'Same name',
  unmatched: 'Not in the table',
  'skipped-file': 'File skipped',
  'existing-grade': 'Existing grade',
  locked: 'Locked',
  'shipped-solution': 'Public solution',
  'other-student-id': 'Other student ID',
  'unverified-student-id': 'Unverified ID',
  'other-version': 'Other version',
  'several-answers': 'Several answers',
}

export type GradebookFlagKind = keyof typeof gradebookFlagLabels

/** An observation for the lecturer. Its text may name other students. */
interface Mark {
  readonly kind: GradebookFlagKind
  readonly text: string
}

export interface GradebookOptions {
  /** The assignment's title. It selects the grade column, or names a new one. */
  readonly title: string
  /** Defaults to the table's maximum, or else to `DEFAULT_MAX_POINTS`. */
  readonly points?: number | undefined
  /** For a pass/fail scale, the lowest score that passes, from 0 to 100. */
  readonly passPercent?: number | undefined
  /** The header of the column for the grades. If the table has no such column, it is added. */
  readonly gradeColumn?: string | undefined
  /** Also replaces the grades and comments that a tutor entered. Those of an earlier grading are always replaced. */
  readonly overwrite?: boolean | undefined
  /** The URL of the site, without a fragment. If it is set, the feedback links to each counterexample. */
  readonly siteUrl?: string | undefined
}

export interface GradebookRow extends Omit<SubmissionRow, 'result'> {
  /** Undefined while the submission is being graded. */
  readonly result: SubmissionResult | undefined
  /** Null if the submission is not graded. */
  readonly points: number | null
  /** The text for the table's grade cell: the points, or an item of the scale. Empty if there is none. */
  readonly grade: string
  readonly marks: readonly Mark[]
  /** Plain text for the student. It names no classmate. Empty if the lecturer has yet to provide the student's work. */
  readonly feedback: string
  /** True if the table already has a grade or feedback for this student. */
  readonly hasExistingEntry: boolean
  /** True if the table's grade and feedback for this student stay as they are. */
  readonly keepsExistingGrade: boolean
  /** The table's grade before the LMS rounded it, if an earlier grading gave it and the LMS lets it change. */
  readonly automaticGrade: string | undefined
}

export interface Gradebook {
  readonly table: LmsTable
  readonly options: GradebookOptions
  readonly maxPoints: number
  /** Undefined if the lecturer must choose one of `table.gradeColumns`. */
  readonly gradeColumn: GradeColumn | undefined
  /** Says why the table cannot be written. It is also the first notice. */
  readonly problem: string | undefined
  readonly rows: readonly GradebookRow[]
  readonly notices: readonly string[]
}

export const DEFAULT_MAX_POINTS = 100
const MAX_FEEDBACK_CHARS = 2500
/** Excel cuts off a cell at 32,767 characters. */
const MAX_LINK_CHARS = 8000

function chooseGradeColumn(table: LmsTable, { title, gradeColumn }: GradebookOptions): GradeColumn | undefined {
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

function resolveResult(row: SubmissionRow, result: SubmissionResult | undefined): SubmissionResult | undefined {
  // The answer may be in the file that could not be read.
  if (!row.result && result?.status === 'missing' && row.problems.length > 0)
    return createUngradedResult('unreadable', row.problems.join(' '))
  return row.result ?? result
}

/** Returns the reason why `result` must not count, if damage on the way can have cost the student points. */
function findDoubt({ damage }: SubmissionRow, result: SubmissionResult | undefined): string | undefined {
  if (!damage || !result || result.score === null || result.score === 1) return undefined
  const isIntact = damage.remains === 'links' || (damage.remains === 'links-and-text' && result.score > 0)
  return result.status === 'graded' && isIntact ? undefined : damage.remedy
}

const mayBeOutdated = ({ result, automaticGrade }: Pick<GradebookRow, 'result' | 'automaticGrade'>): boolean =>
  automaticGrade !== undefined && result?.score === null

const isSameAuthor = (a: SubmissionRow, b: SubmissionRow): boolean =>
  a === b || (a.group !== undefined && a.group === b.group)

export const fractionToPoints = (share: number, maxPoints: number): number => Math.round(share * maxPoints * 100) / 100

/** Returns whether the table shows an earlier automatic grade with fewer decimals than it has. */
const isRounded = ({ record, automaticGrade }: GradebookRow, table: LmsTable, column?: GradeColumn): boolean =>
  automaticGrade !== undefined && !isSameGrade(table.records[record ?? -1]?.[column?.index ?? -1] ?? '', automaticGrade)

const formatLabel = ({ name, id }: SubmissionRow): string => name || id
function listNames(rows: readonly SubmissionRow[]): string {
  const listed = rows.slice(0, 5)
  const count = rows.length - listed.length
  const names = listed.map(formatLabel).join(', ')
  return count > 0 ? `${names} and ${count} more` : names
}

/** Writes the feedback for a student. `hidden` are the names and ids that must not appear in it. */
function formatFeedback(
  row: SubmissionRow,
  result: SubmissionResult,
  hidden: readonly string[],
  maxPoints: number,
  siteUrl?: string,
): string {
  const clean = (text: string): string =>
    truncate(
      hidden.reduce((rest, name) => rest.replaceAll(name, '…'), text),
      MAX_FEEDBACK_CHARS,
    )
  const summary = clean(result.summary)
  const requirements = result.requirements.flatMap(({ title, score, weight, feedback, link }) => {
    const points = score === null ? '?' : fractionToPoints(score * weight, maxPoints)
    const heading = `${title} (${points}/${fractionToPoints(weight, maxPoints)} points).`
    const isLinked =
      siteUrl !== undefined &&
      link !== undefined &&
      score !== 1 &&
      link !== result.link &&
      link.length <= MAX_LINK_CHARS
    const details = result.summary.includes(feedback) ? '' : feedback
    const isNeeded = result.requirements.length > 1 || details !== ''
    return [...(isNeeded ? [clean(`${heading} ${details}`.trim())] : []), ...(isLinked ? [siteUrl + link] : [])]
  })
  return [
    result.score === null ? `Not graded automatically. ${summary}` : summary,
    ...requirements,
    ...row.problems.filter((problem) => !result.summary.includes(problem)).map(clean),
  ].join('\n')
}

/** `results` has one entry for each of `submissions.rows`. An entry is undefined while it is being graded. */
export function buildGradebook(
  submissions: ClassSubmissions,
  results: readonly (SubmissionResult | undefined)[],
  options: GradebookOptions,
): Gradebook {
  const { table } = submissions
  const gradeColumn = chooseGradeColumn(table, options)
  const tableMax = gradeColumn?.maxPoints || undefined
  const maxPoints = options.points ?? tableMax ?? DEFAULT_MAX_POINTS
  const graded = submissions.rows.map((row, index) => {
    const result = resolveResult(row, results[index])
    const doubt = findDoubt(row, result)
    const lacksWork = doubt !== undefined || row.result?.status === 'not-graded'
    return { ...row, lacksWork, result: doubt === undefined ? result : createUngradedResult('not-graded', doubt) }
  })
  const scheme = { table, column: gradeColumn, maxPoints, passPercent: options.passPercent }
  const problem = findSchemeProblem(scheme)
  const showsGrade = createGradeMatcher(scheme)
  const byFingerprint = groupBy(graded, ({ result }) => result?.fingerprint)
  const byTypedName = groupBy(graded, ({ result }) => normalizeStudentName(result?.typedName ?? ''))
  const byName = groupBy(graded, ({ name }) => normalizeStudentName(name))

  const rows = graded.map((row): GradebookRow => {
    const { result } = row
    const points = typeof result?.score === 'number' ? fractionToPoints(result.score, maxPoints) : null
    const grade = points === null ? '' : formatGrade(points, scheme)
    const marks: Mark[] = []
    const mark = (kind: GradebookFlagKind, text: string): number => marks.push({ kind, text })
    if (result && result.status !== 'graded') mark(result.status, result.summary)
    if (row.lacksWork && !row.damage) mark('missing', result?.summary ?? '')
    if (row.isDraft) mark('draft', 'Moodle lists this submission as a draft. It is graded like any other.')
    if (row.record === undefined) mark('unmatched', 'This submission matches no student in the table.')
    if (row.isLate) mark('late', 'The LMS marks this submission as late. No points were deducted.')
    if (row.problems.length > 0 && result?.status !== 'unreadable') mark('skipped-file', row.problems.join(' '))
    const duplicates = result?.fingerprint === undefined ? [] : (byFingerprint.get(result.fingerprint) ?? [])
    const copies = duplicates.filter((other) => !isSameAuthor(row, other))
    if (copies.length > 0) mark('identical', `Other students gave the same answer: ${listNames(copies)}.`)
    const typedName = normalizeStudentName(result?.typedName ?? '') === '' ? undefined : result?.typedName
    const namesakes = typedName === undefined ? undefined : byName.get(normalizeStudentName(typedName))
    const isOtherName = namesakes !== undefined && !namesakes.some((other) => isSameAuthor(row, other))
    if (isOtherName) mark('other-name', `The answer has another student’s name: ${listNames(namesakes)}.`)
    // Without an LMS, the typed name is all that identifies a student.
    if (row.id === '' && typedName !== undefined && (byTypedName.get(normalizeStudentName(typedName))?.length ?? 0) > 1)
      mark('same-name', `Several answers have the name ${typedName}.`)
    marks.push(...(result?.flags ?? []))

    const [cell = '', comment = ''] = [gradeColumn?.index, gradeColumn?.feedbackIndex].map((index) =>
      table.records[row.record ?? -1]?.[index ?? -1]?.trim().replace(/^-$/, ''),
    )
    const earlier = readAutomaticGrade(comment)
    const automaticGrade = !row.isLocked && earlier !== undefined && showsGrade(cell, earlier) ? earlier : undefined
    const differs = result !== undefined && cell !== '' && !isSameGrade(automaticGrade ?? cell, grade)
    // If the work behind an earlier grade is absent now, the files are probably incomplete.
    const isOutdated = row.submission.texts.length > 0 && automaticGrade !== undefined
    const canReplace = options.overwrite === true || isOutdated
    // In Canvas, EX excuses a student from the assignment.
    const keepsExistingGrade =
      row.isLocked === true || (differs && (!canReplace || grade === '' || cell.toUpperCase() === 'EX'))
    if (row.isLocked) mark('locked', 'Moodle does not let the worksheet change this grade.')
    else if (mayBeOutdated({ result, automaticGrade }))
      mark('existing-grade', `The automatic grade ${automaticGrade} from an earlier grading may be outdated.`)
    else if (differs && problem === undefined)
      mark(
        'existing-grade',
        keepsExistingGrade
          ? `The table already has the grade ${cell}, which is kept.`
          : `The table’s grade ${cell} is replaced.`,
      )

    const typedId = result?.typedStudentId ?? ''
    const isOwnId = row.submission.studentIds.some((id) => normalizeStudentId(id) === normalizeStudentId(typedId))
    const hidden = [isOtherName ? (typedName ?? '') : '', isOwnId ? '' : typedId].filter((text) => text.length > 2)
    const feedback = result && !row.lacksWork ? formatFeedback(row, result, hidden, maxPoints, options.siteUrl) : ''
    const hasExistingEntry = cell + comment !== ''
    return { ...row, points, grade, marks, feedback, hasExistingEntry, keepsExistingGrade, automaticGrade }
  })

  const notices = [problem, describePassMark(scheme), ...submissions.notices].filter((notice) => notice !== undefined)
  const count = (test: (row: GradebookRow) => boolean): number => rows.filter(test).length
  const kept = count((row) => row.keepsExistingGrade && !row.isLocked && !mayBeOutdated(row))
  const locked = count((row) => row.isLocked === true)
  const replaced = count((row) => !row.keepsExistingGrade && row.marks.some(({ kind }) => kind === 'existing-grade'))
  const ungraded = count((row) => row.record !== undefined && row.result?.score === null && !row.keepsExistingGrade)
  if (ungraded > 0)
    notices.push(
      plural(
        ungraded,
        '1 student is not graded, so that grade stays empty. Add any missing files, or enter the grade in your LMS.',
        `${ungraded} students are not graded, so their grades stay empty. Add any missing files, or enter the grades in your LMS.`,
      ),
    )
  const outdated = rows.filter(mayBeOutdated)
  if (outdated.length > 0)
    notices.push(
      `The earlier automatic grade may be outdated for ${listNames(outdated)}, whose work cannot be graded now. Moodle keeps that grade, even a 0, until you replace it. ${outdated[0]?.result?.summary}`,
    )
  const rounded = options.overwrite ? [] : rows.filter((row) => isRounded(row, table, gradeColumn))
  if (rounded.length > 0)
    notices.push(
      `Moodle rounded the grade of ${listNames(rounded)}, so a tutor’s change to the rounded number would be overwritten. If a tutor changed grades, let Moodle show two decimals and download the worksheet again.`,
    )
  if (kept > 0)
    notices.push(
      plural(
        kept,
        '1 student already has a different grade in the table. That grade is kept.',
        `${kept} students already have a different grade in the table. Those grades are kept.`,
      ),
    )
  if (kept > 0 && gradeColumn?.feedbackIndex === undefined && !options.overwrite)
    notices.push(
      'This table does not show which grades are automatic. To update them, select “Replace existing grades and feedback” or use --overwrite. That also replaces a tutor’s grades.',
    )
  if (locked > 0)
    notices.push(
      `Moodle will not change ${plural(locked, '1 grade', `${locked} grades`)}. To change a locked or overridden grade, release it in Moodle’s gradebook and download the worksheet again.`,
    )
  if (replaced > 0)
    notices.push(plural(replaced, '1 existing grade is replaced.', `${replaced} existing grades are replaced.`))
  if (problem === undefined && tableMax !== undefined && maxPoints > tableMax)
    notices.push(`The table’s maximum is ${tableMax} points. The LMS may reject higher grades.`)
  if (
    gradeColumn &&
    !gradeColumn.scale &&
    tableMax === undefined &&
    options.points === undefined &&
    rows.some((row) => row.id !== '')
  )
    notices.push(
      `The files do not give a maximum grade, so the grades are out of ${maxPoints}. Set the points if the LMS has another maximum.`,
    )
  if (gradeColumn && gradeColumn.feedbackIndex === undefined)
    notices.push(
      table.format === 'canvas'
        ? 'Canvas does not import feedback from a table. The feedback is in the report.'
        : 'The table has no feedback column. The feedback is in the report.',
    )
  return { table, options, maxPoints, gradeColumn, problem, rows, notices }
}

/**
 * Returns the LMS's table with the grades and feedback filled in, to be saved as UTF-8. No other cell changes.
 * Returns undefined if the gradebook has a `problem`.
 */
export function formatLmsTable({
  table,
  options,
  maxPoints,
  gradeColumn,
  problem,
  rows,
}: Gradebook): string | undefined {
  if (!gradeColumn || problem !== undefined) return undefined
  const { index, title, feedbackIndex } = gradeColumn
  const isNew = index === table.records[0]?.length
  const width = isNew ? (feedbackIndex ?? index) + 1 : (table.records[0]?.length ?? 0)
  const records = table.records.map((cells) =>
    cells.join('') === ''
      ? [...cells]
      : Array.from({ length: Math.max(width, cells.length) }, (_, at) => cells[at] ?? ''),
  )
  const write = (record: number | undefined, column: number | undefined, text: string): void => {
    const cells = records[record ?? -1]
    if (cells && column !== undefined) cells[column] = text
  }
  if (isNew) {
    write(0, index, escapeCsvFormula(title))
    write(0, feedbackIndex, 'Feedback')
    write(table.pointsRecord, index, formatPoints(maxPoints, table))
  }
  const isHtml = table.format === 'moodle-worksheet' || table.fileName !== undefined
  for (const row of rows) {
    const { record, grade, feedback, keepsExistingGrade, automaticGrade } = row
    // Moodle would import the rounded grade.
    if (isRounded(row, table, gradeColumn)) write(record, index, automaticGrade ?? '')
    if (mayBeOutdated(row) && automaticGrade === '0') write(record, index, '')
    if (feedback === '') continue
    const cell = records[record ?? -1]?.[feedbackIndex ?? -1] ?? ''
    // Moodle imports every feedback cell, so feedback that stays must get its line breaks and links back.
    if (keepsExistingGrade && !containsFeedback(cell, feedback, options.siteUrl)) continue
    if (!keepsExistingGrade) write(record, index, grade)
    const existing = options.overwrite === true && !keepsExistingGrade ? '' : cell
    const text = isHtml ? mergeFeedback(existing, feedback, grade, options.siteUrl) : feedback
    write(record, feedbackIndex, escapeCsvFormula(text))
  }
  return formatCsv(records, table.dialect)
}

/** Returns a table for the lecturer with every row, mark and explanation. It is not for the LMS or for students. */
export function formatGradebookReport({ table, options, maxPoints, rows }: Gradebook): string {
  const columns: readonly (readonly [string, (row: GradebookRow) => string | undefined])[] = [
    ['ID', (row) => row.id],
    ['Name', (row) => row.name],
    ['Points', (row) => (row.points === null ? '' : formatPoints(row.points, table))],
    ['Maximum points', () => formatPoints(maxPoints, table)],
    ['Flags', (row) => row.marks.map(({ kind }) => gradebookFlagLabels[kind]).join(', ')],
    ['Feedback', (row) => row.feedback],
    ['Notes for the lecturer', (row) => [...new Set(row.marks.map(({ text }) => text)), ...row.notes].join('\n')],
    ['Name in the answer', (row) => row.result?.typedName],
    ['Answer', (row) => row.result?.answer],
    ['Explanation', (row) => row.result?.explanation],
    ['Link', (row) => row.result?.link && (options.siteUrl ?? '') + row.result.link],
  ]
  const records = rows.map((row) => columns.map(([, read]) => escapeCsvFormula(read(row) ?? '')))
  return formatCsv([columns.map(([title]) => title), ...records, ['']], {
    ...DEFAULT_CSV_DIALECT,
    delimiter: table.dialect.delimiter,
  })
}
