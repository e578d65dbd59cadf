import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('build-text', {
  scenario: 'Scenario JSON',
  reformat: 'Format',
  goToLine: 'Go to line {line}',
  noProblems: 'No problems found.',
  wrongAt: 'Line {line}: {problem}',
  runsBut: 'Warning on line {line}: {problem}',

  // JSON syntax errors
  unexpectedToken: 'Expected {expected}, but found {found}.',
  endOfText: 'the end of the text',
  comment: 'JSON does not allow comments. Put notes in “model” or “lesson.notes”.',
  trailingComma: 'JSON does not allow a comma after the last item of a list or object.',
  wrongQuotes: 'Strings and field names in JSON need straight double quotes, like "n1".',
  unterminatedString: 'This string has no closing quote on its line, or it contains an invalid escape sequence.',
  tooDeep: 'Brackets are nested more than {deepest} levels deep.',
  duplicateField: 'Duplicate field {field}.',
  tooLong:
    'The text has {count} characters, but the editor’s limit is {max}. Save it as a file and drop the file onto the page.',
  pastedTooLong:
    'Nothing was pasted, because the text has {count} characters and the editor’s limit is {max}. Save it as a file and drop the file onto the page.',

  // Valid JSON that is not a valid scenario
  invalidValue: 'Invalid value at {place}. Expected {expected}, but found {found}.',
  rootPath: 'the top level',

  // Warnings about parts of a valid scenario that have no effect
  afterEnd: '{place} is {at}, which is after the run ends. Use at most {endMs}, or increase “endMs”.',
  emptyTimeRange: '{place} is {untilMs}, so no request is ever sent. Use a value greater than “atMs” ({atMs}).',
  sameEndpoints: '{place} is the same node as “from”. Use a different node.',
  oneSidedPartition:
    '{place} has nodes on only one side, so the partition has no effect. Put nodes on at least two sides.',
  noSuchNote: '{place} is {note}, which never occurs. Expected {notes}.',
  noSuchMessage: '{place} is {type}, which no node ever sends. Expected {types}.',
  noKey: '{place} is missing. Specify a key, such as "x".',
  offStage: '{place} is {at}, which is outside the graph. Use two coordinates between 0 and 1.',
  clientAsRecipient: '{place} is the client {client}, but clients do not handle requests. Expected {servers}.',
})
