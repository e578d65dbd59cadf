import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('time', {
  stepBy: 'Step by',
  event: 'Event',
  significant: 'Significant event',
  message: 'Message',
  eventOf: 'Event of {node}',
  selectNodeFirst: 'Event of a node: select one',
  previous: 'Previous: {stride}',
  next: 'Next: {stride}',

  runUntil: 'Run until',
  broken: 'something breaks',
  leader: 'somebody leads',
  quiet: 'it is quiet',
  noViolationFound: 'Nothing more breaks before the end of the run.',
  noLeaderFound: 'Nobody else begins to lead before the end of the run.',
  noQuietFound: 'It does not fall quiet again before the end of the run.',
  answerFirst: 'The question comes first.',

  loop: 'Loop',
  fromHere: 'From here',
  toHere: 'To here',
  clear: 'Clear',
  loopRange: '{from} to {to}',

  undo: 'Undo',
  redo: 'Redo',
})
