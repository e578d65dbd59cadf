/** A model of how Moodle 4.4 exports and imports a grading worksheet. See its `mod/assign/feedback/offline`. */
import { strToU8 } from 'fflate'
import { DEFAULT_CSV_DIALECT, formatCsv, parseCsv } from '../csv.ts'
import { decodeEntities } from '../text.ts'
import type { UploadedLmsFile } from '../uploads.ts'

/** Moodle's record of a student. The online text and the feedback are HTML. */
export interface MoodleStudent {
  readonly number: number
  readonly name: string
  readonly email: string
  readonly status: 'submitted' | 'late' | 'missing'
  readonly group?: string
  readonly onlineText?: string
  readonly grade?: string
  readonly feedback?: string
  readonly isLocked?: boolean
}

/** The maximum points, or the items of a scale. */
type Scheme = number | readonly string[]

const STATUSES = {
  submitted: 'Submitted for grading',
  late: 'Submitted for grading - 2 hours 4 mins late',
  missing: 'No submission - Assignment is overdue by: 2 hours 9 mins',
}
const TIME = 'Monday, 1 February 2027, 9:15 AM'

/** A cell loses all tags, including hyperlinks and `<br>`. Paragraph ends and newlines become three spaces. */
const toCell = (html: string): string =>
  decodeEntities(html.replaceAll(/<\/p>|[\n\r]/g, '   ').replaceAll(/<[^<>]*>/g, ''))

/** Returns the file that "Download all submissions" has for an online text. */
export const exportOnlineText = (html: string): Uint8Array =>
  strToU8(`<!DOCTYPE html><html><head><meta charset="UTF-8"></head><body>${html}</body></html>`)

export function exportWorksheet(students: readonly MoodleStudent[], scheme: Scheme): UploadedLmsFile {
  const isPoints = typeof scheme === 'number'
  const records = students.map(({ status, group, grade, ...student }) => ({
    Identifier: `Participant ${student.number}`,
    'Full name': student.name,
    'Email address': student.email,
    Status: grade === undefined ? STATUSES[status] : `${STATUSES[status]} - Graded`,
    ...(group !== undefined && { Group: group }),
    Grade: isPoints && grade !== undefined ? Number(grade).toFixed(2) : (grade ?? ''),
    ...(isPoints ? { 'Maximum grade': scheme.toFixed(2) } : { Scale: scheme.join('\n') }),
    'Grade can be changed': student.isLocked ? 'No' : 'Yes',
    'Last modified (submission)': status === 'missing' ? '-' : TIME,
    'Online text': student.onlineText ?? '',
    'Last modified (grade)': (grade ?? student.feedback) === undefined ? '-' : TIME,
    'Feedback comments': student.feedback ?? '',
  }))
  const rows = records.map((record) => Object.values(record).map(toCell))
  return {
    name: 'grades.csv',
    bytes: strToU8(formatCsv([Object.keys(records[0] ?? {}), ...rows, ['']], DEFAULT_CSV_DIALECT)),
  }
}

/** Moodle silently skips a grade that is empty, locked or not in the scheme, but imports every feedback cell. */
export function importWorksheet(students: readonly MoodleStudent[], scheme: Scheme, csv: string): MoodleStudent[] {
  const [header = [], ...records] = parseCsv(csv.replace('\uFEFF', ''), false).records
  return students.map((student) => {
    const cells = records.find(([id]) => id === `Participant ${student.number}`) ?? []
    const [grade = '', feedback = ''] = ['Grade', 'Feedback comments'].map((title) => cells[header.indexOf(title)])
    const isValid = typeof scheme === 'number' ? grade !== '' && Number(grade) <= scheme : scheme.includes(grade)
    return { ...student, ...(isValid && !student.isLocked && { grade }), ...(feedback !== '' && { feedback }) }
  })
}
