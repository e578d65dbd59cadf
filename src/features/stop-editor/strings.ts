import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('demo', {
  // Demo title
  title: 'Title',
  renamed: 'The demo is called “{title}”.',

  // Stop list
  stops: 'Stops, in the order in which they come',
  about:
    'Play to a moment and do what you want to show. Where you want to talk or ask, add a stop: the run waits there.',
  addHere: 'Add a stop here',
  at: 'at {time}',
  noStops: 'No stops yet.',
  noStopsInScenario: 'This scenario has no stops.',
  noSuchStop: {
    one: 'There is no stop {number}: this run has one.',
    other: 'There is no stop {number}: this run has {count}.',
  },
  stopsInOtherRun: 'Your stops are in run {id}, for which you wrote them.',
  copy: 'Have them here, too',
  copied: 'They are in this run, too.',
  mayBeOutdated: 'Written before the run was changed. Is it still true?',
  confirm: 'Yes, it is',
  confirmed: 'It counts as true of this run.',
  stop: 'Stop {number}',
  hasQuestion: 'asks',
  hasNote: 'with a note',
  followsEvent: 'follows its event',
  notReached: 'never in this run',
  goThere: 'Go there',
  goToStop: 'Go to stop {number}',
  edit: 'Edit',
  editStop: 'Edit stop {number}',
  moveHere: 'Move here',
  moveStop: 'Move stop {number} to where the playhead is',
  earlier: 'Earlier',
  moveEarlier: 'Say stop {number} earlier, in the place of the one before',
  later: 'Later',
  moveLater: 'Say stop {number} later, in the place of the one after',
  delete: 'Delete',
  deleteStop: 'Delete stop {number}',

  // Stop form
  newStop: 'A new stop at {time}',
  newStopWithoutTime: 'A new stop',
  editedStop: 'Stop {number}',
  when: 'When',
  atTime: 'At {time}',
  after: 'Right after this: {event}',
  afterHint: 'It stays with what happens, even if that comes earlier or later.',
  say: 'What is said',
  ask: 'Question',
  askHint: 'Leave it empty to ask nothing.',
  answers: 'Answers',
  answer: 'Answer {letter}',
  markCorrect: 'Answer {letter} is right',
  right: 'right',
  because: 'Why it is so',
  becauseHint: 'Told after the answer.',
  note: 'Note for yourself',
  noteHint: 'Only the speaker window shows it.',
  add: 'Add the stop',
  save: 'Save the stop',
  discard: 'Discard',

  // Validation errors
  noText: 'Write what is said here.',
  tooFewAnswers: 'A question needs two answers at least.',
  duplicateAnswers: 'Two of the answers are the same.',
  noCorrectAnswer: 'Mark the answer that is right.',
  invalidValue: 'It takes {expected}.',

  // Confirmations
  added: 'The stop is added.',
  saved: 'The stop is saved.',
  moved: 'The stop is at {time} now.',
  swapped: 'Stops {one} and {other} have changed places.',
  deleted: 'The stop is deleted.',
  discarded: 'What you wrote is discarded.',

  // Export
  exportTitle: 'Save it and give it',
  opensAtBeginning:
    'Link, code and file open at the beginning. After the last stop, and the last thing that happens, the run hurries to its end.',
  tooLongForCode:
    'Too long for a QR code that the last row can read: the address has {bytes} bytes, {most} fit. Give the link.',
  tooLongWithStops:
    'Too long for a QR code that the last row can read: the address has {bytes} bytes, {most} fit. Give the link, or show a code of the run without its stops.',
  showCode: 'Show the QR code',
  saveFile: 'Save as a scenario file',
  present: 'Give it: open the speaker window',
  presentHint:
    'This page becomes the audience’s and goes to the beginning, with no question answered. Your notes are in the other window.',
})
