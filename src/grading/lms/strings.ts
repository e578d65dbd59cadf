import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('lms', {
  archiveTooLarge:
    '{name} is too large. An archive can have at most {megabytes} MB and {count} files. Download the submissions in several parts.',
  archiveDamaged: '{name} is not a ZIP archive, or it is damaged or incomplete. Download it again.',
  archiveEncrypted: '{name} is protected by a password. Unpack it and use the folder instead.',
  archiveEmpty: '{name} contains no files. Download the submissions again.',
  classTooLarge:
    'The files have more than {count} submissions or {megabytes} MB of text. Grade the class in several parts.',
  tableTooLarge: '{name} is too large. A table can have at most {megabytes} MB. Export one group or section at a time.',
  tableMalformed:
    '{name}, row {row}: a quotation mark is not closed, or the row has more cells than the header. Correct the row, or export the table again.',
  spreadsheet: '{name} is not a CSV file. Export the table as CSV, or save it as CSV in your spreadsheet program.',
  notRoster:
    '{name} does not list any students. Use Moodle’s grading worksheet, Canvas’s gradebook export, or a table with a header and a column of email addresses or links.',

  tooLarge: '{name} is too large to read.',
  encrypted: '{name} is protected by a password.',
  damaged: '{name} is damaged.',
  notText: '{name} is not a text file.',
  tooManyFiles: 'Only the first {count} files were read.',
  nothingSubmitted: 'Nothing was submitted.',
  submissionNotAdded: 'The student’s work is not in the files that were graded.',
  sameName: 'Several students have this name, so the submission could not be matched.',
  olderUpload: '{name} was not graded, because the student uploaded a newer version.',
  olderArchive: 'Several archives have different work from this student. The archive that was added last is graded.',
  matchedByName: 'The submission was matched by name, because the table and the file share no id.',
  matchedByGroup: 'This is the submission of the group {name}.',
  lmsStatus: 'Status in Moodle: {status}',
  pastedText: 'Pasted text',
  linkInFile: '{name}, link {number}',
  link: 'Link',

  moodleZipAlone:
    'Moodle’s archive lists only the students who submitted, and has no email addresses or submission times. Add the grading worksheet to include them. Without it, Moodle can import the table only if its language is English and the assignment has the offline grading worksheet enabled.',
  canvasZipAlone:
    'Canvas’s archive lists only the students who submitted, and has no login ids. Add the gradebook export to include them. Without it, Canvas may ask which assignment the grades are for.',
  tableAlone: '{name} lists the students but not their work. Add the ZIP archive of the submissions.',
  tableNotUsed: '{name} is not used. The grades are written to one table, {used}.',
  unmatchedSubmissions: {
    one: '1 submission matches no student in {name}. Its result is only in the report. Check that all files are from the same assignment.',
    other:
      '{count} submissions match no student in {name}. Their results are only in the report. Check that all files are from the same assignment.',
  },
  chooseColumn: 'The table has several assignments. Choose the grade column.',
  ungraded: {
    one: '1 student is not graded, so that grade stays empty. Add any missing files, or enter the grade in your LMS.',
    other:
      '{count} students are not graded, so their grades stay empty. Add any missing files, or enter the grades in your LMS.',
  },
  gradesKept: {
    one: '1 student already has a different grade in the table. That grade is kept.',
    other: '{count} students already have a different grade in the table. Those grades are kept.',
  },
  gradesReplaced: { one: '1 existing grade is replaced.', other: '{count} existing grades are replaced.' },
  abovePoints: 'The table’s maximum is {points} points. The LMS may reject higher grades.',
  defaultPoints:
    'The files do not give a maximum grade, so the grades are out of {points}. Set the points if the LMS has another maximum.',
  canvasFeedback: 'Canvas does not import feedback from a table. The feedback is in the report.',
  noFeedbackColumn: 'The table has no feedback column. The feedback is in the report.',

  unmatched: 'This submission matches no student in the table.',
  late: 'The LMS marks this submission as late. No points were deducted.',
  draft: 'Moodle lists this submission as a draft. It is graded like any other.',
  identical: 'Other students gave the same answer: {names}.',
  andMore: '{names} and {count} more',
  otherName: 'The answer has another student’s name: {name}.',
  sameTypedName: 'Several answers have the name {name}.',
  gradeKept: 'The table already has the grade {grade}, which is kept.',
  gradeReplaced: 'The table’s grade {grade} is replaced.',

  notGradedFeedback: 'Not graded automatically. {reason}',
  requirement: '{title} ({points}/{max} points).',
  showDetails: 'Show details',

  idColumn: 'ID',
  nameColumn: 'Name',
  pointsColumn: 'Points',
  maxPointsColumn: 'Maximum points',
  marksColumn: 'Flags',
  feedbackColumn: 'Feedback',
  notesColumn: 'Notes for the lecturer',
  typedNameColumn: 'Name in the answer',
  answerColumn: 'Answer',
  explanationColumn: 'Explanation',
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
