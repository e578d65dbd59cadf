import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('lms', {
  tooLarge: '{name} is too large to read.',
  encrypted: '{name} is protected by a password.',
  damaged: '{name} is damaged.',

  moodleZipAlone:
    'Moodle’s archive lists only the students who submitted, and has no email addresses or submission times. Add the grading worksheet to include them. Without it, Moodle can import the table only if its language is English and the assignment has the offline grading worksheet enabled.',
  canvasZipAlone:
    'Canvas’s archive lists only the students who submitted, and has no login ids. Add the gradebook export to include them. Without it, Canvas may ask which assignment the grades are for.',

  gradeKept: 'The table already has the grade {grade}, which is kept.',
  gradeReplaced: 'The table’s grade {grade} is replaced.',
})

export const gradebookFlagLabels = defineStrings('lms-marks', {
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
  'shipped-solution': 'Public solution',
  'other-student-id': 'Other student ID',
  'unverified-student-id': 'Unverified ID',
  'other-version': 'Other version',
  'several-answers': 'Several answers',
})
