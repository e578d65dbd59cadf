import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('build-text', {
  wrongAt: 'Line {line}: {problem}',
  runsBut: 'Warning on line {line}: {problem}',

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
