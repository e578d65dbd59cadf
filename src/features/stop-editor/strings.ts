import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('demo', {
  // Demo title
  title: 'Title',
  renamed: 'Renamed the demo to “{title}”.',

  // Stop list
  stops: 'Pause points',
  about:
    'Start playback and inject the faults you want to show. Add a pause point wherever you want to explain something or ask a question.',
  addHere: 'Add a pause point here',
  at: 'at {time}',
  noStops: 'No pause points yet.',
  noStopsInScenario: 'This scenario has no pause points.',
  noSuchStop: {
    one: 'There is no pause point {number}. This run has only one.',
    other: 'There is no pause point {number}. This run has {count}.',
  },
  stopsInOtherRun: 'You created your pause points in run {id}.',
  copy: 'Copy them to this run',
  copied: 'Pause points copied to this run.',
  mayBeOutdated: 'This text was written before the run was changed. Is it still true?',
  confirm: 'Yes, it is',
  confirmed: 'Confirmed for this run.',
  stop: 'Pause point {number}',
  hasQuestion: 'has a question',
  hasNote: 'has a note',
  followsEvent: 'attached to an event',
  notReached: 'not reached in this run',
  goThere: 'Go there',
  goToStop: 'Go to pause point {number}',
  edit: 'Edit',
  editStop: 'Edit pause point {number}',
  moveHere: 'Move here',
  moveStop: 'Move pause point {number} to the current time',
  earlier: 'Earlier',
  moveEarlier: 'Swap pause point {number} with the previous one',
  later: 'Later',
  moveLater: 'Swap pause point {number} with the next one',
  delete: 'Delete',
  deleteStop: 'Delete pause point {number}',

  // Stop form
  newStop: 'New pause point at {time}',
  newStopWithoutTime: 'New pause point',
  editedStop: 'Pause point {number}',
  when: 'When',
  atTime: 'At {time}',
  after: 'Right after this event: {event}',
  afterHint: 'The pause point stays attached to this event even if the time of the event changes.',
  say: 'Caption',
  ask: 'Question',
  askHint: 'Leave this empty if you do not want to ask a question.',
  answers: 'Answers',
  answer: 'Answer {letter}',
  markCorrect: 'Mark answer {letter} as correct',
  right: 'correct',
  because: 'Explanation',
  becauseHint: 'Shown after the question is answered.',
  note: 'Speaker note',
  noteHint: 'Shown only in the speaker view.',
  add: 'Add pause point',
  save: 'Save pause point',
  discard: 'Discard',

  // Validation errors
  noText: 'Enter a caption.',
  tooFewAnswers: 'A question needs at least two answers.',
  duplicateAnswers: 'Two of the answers are the same.',
  noCorrectAnswer: 'Mark the correct answer.',
  invalidValue: 'Expected {expected}.',

  // Confirmations
  added: 'Pause point added.',
  saved: 'Pause point saved.',
  moved: 'Pause point moved to {time}.',
  swapped: 'Swapped pause points {one} and {other}.',
  deleted: 'Pause point deleted.',
  discarded: 'Changes discarded.',

  // Export
  exportTitle: 'Share and present',
  opensAtBeginning:
    'The link, QR code and file all open at the start of the run. After the last pause point and the last event, playback fast-forwards to the end.',
  tooLongForCode:
    'The link is too long ({bytes} bytes; the limit is {max}), so its QR code would be too dense to scan from a distance. Share the link instead.',
  tooLongWithStops:
    'The link is too long for a QR code that can be scanned from the back of the room ({bytes} bytes; the limit is {max}). Share the link instead, or show a QR code for the run without its pause points.',
  showCode: 'Show QR code',
  saveFile: 'Save as scenario file',
  present: 'Present with speaker view',
  presentHint:
    'This window becomes the audience view. It returns to the start of the run, with all answers cleared. Your notes open in a separate window.',
})
