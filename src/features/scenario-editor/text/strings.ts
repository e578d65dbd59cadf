import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('build-text', {
  scenario: 'The scenario as text',
  reformat: 'Tidy up',
  goToLine: 'Go to line {line}',
  noProblems: 'Nothing is wrong with it.',
  wrongAt: 'Line {line}: {problem}',
  runsBut: 'It can run. But line {line}: {problem}',

  // JSON syntax errors
  unexpectedToken: 'this is {found}; expected {expected}.',
  endOfText: 'the end of the text',
  comment: 'a comment, which JSON does not have. Remarks can go into “model” or “lesson.notes”.',
  trailingComma: 'a comma after the last item of a list or an object, where JSON allows none.',
  wrongQuotes: 'the wrong quotes: in JSON, text and the names of fields stand in straight double ones, like "n1".',
  unterminatedString: 'a text that does not end on its line, or has a backslash that JSON does not know.',
  tooDeep: 'more than {deepest} brackets inside each other: no scenario needs so many.',
  duplicateField: 'the field {field} is here a second time.',
  tooLong:
    'the text has {count} characters, and may have {most} here. It can be opened as a file: drop it onto the page.',
  pastedTooLong:
    'What you pasted has {count} characters, and {most} are the most here: the text is unchanged. It can be opened as a file: drop it onto the page.',

  // Valid JSON that is not a valid scenario
  invalidValue: '{place} has {found}; expected {expected}.',
  rootPath: 'the scenario',

  // Warnings about parts of a valid scenario that have no effect
  afterEnd: '{place} has {at}, when the run is over; expected at most {endMs}, or a later “endMs”.',
  emptyTimeRange: '{place} has {untilMs}, so nobody ever asks; expected more than the {atMs} of “atMs”.',
  sameEndpoints: '{place} has the same node as “from”; expected another one.',
  oneSidedPartition: '{place} has nodes on one side only, and separates nobody; expected some on two sides or more.',
  noSuchNote: '{place} has {note}, which never comes; expected {notes}.',
  noSuchMessage: '{place} has {type}, which nobody ever sends; expected {types}.',
  noKey: '{place} has nothing, so it does not say which key is meant; expected a name, like "x".',
  offStage: '{place} has {at}, which lies off the stage; expected two shares of it, from 0 to 1.',
  clientAsRecipient: '{place} has {client}, a client, which answers nobody; expected {servers}.',
})
