import { writeDurabilityLabels } from '../../lib/acknowledged-write-status.ts'
import { defineStrings } from '../../lib/i18n.ts'

/** UI strings that describe a run, shared by the stage, the panels and the CLI. */
export const strings = defineStrings('scene', {
  withArticle: 'the {name}',
  comma: '{before}, {next}',
  and: '{before} and {last}',
  andMore: '{before} and {count} more',

  seconds: '{number} s',
  minutes: '{number} min',
  hours: '{number} h',
  days: { one: '{count} day', other: '{count} days' },
  day: 'day {number}',
  theEnd: 'the end',
  milliseconds: '{number} ms',
  percent: '{number}%',
  operationEvent: 'operation',
  timeoutEvent: '{timer} timeout',
  bandwidth: '{number} kbit/s',

  // Nodes.
  down: 'down',
  left: '{time} left',
  silent: 'silent',
  clockCorrect: 'clock correct',
  clockFast: 'clock {time} ahead',
  clockSlow: 'clock {time} behind',
  covered: 'hidden',
  paused: 'paused',
  stale: '{leader} has taken over',
  range: '{first}–{last}',
  keyedRange: '{key} = {first} to {last}',
  entries: { one: '{count} entry', other: '{count} entries' },
  ok: 'OK',
  acknowledgedBy: 'OK from {server}',
  reportedBy: 'from {server}',
  requestSucceeded: '{request} → OK',
  refused: 'rejected',
  noResponse: 'no response',
  onlyCopy: 'only copy',
  onlyCopyOf: 'only copy: {what}',
  copiesDown: 'replicas down',
  copiesDownOf: 'replicas down: {what}',
  lostWrite: writeDurabilityLabels.lost,
  lostWriteOf: `${writeDurabilityLabels.lost}: {what}`,
  unsaved: 'has unsynced data',
  byzantine: 'Byzantine',
  slowBy: 'slow +{time}',
  waiting: { one: '{count} waiting', other: '{count} waiting' },
  messageBundle: '{count} × {message}',

  // Links.
  link: 'Link {a} – {b}',
  severedLink: '{link}, cut by the partition',
  isCut: 'cut',
  lossRate: '{share} loss',
  oneWay: '{what} {from} → {to}',
  side: 'Side {number}',
  cutAt: 'cut at {time}',

  // Messages.
  message: '{message} from {from} to {to}',
  inFlight: '{message}, in flight',
  held: '{message}, held',
  blocked: 'blocked',
  lost: 'lost',
  dropped: 'dropped',
  notReceived: 'not received',
  wasBlocked: '{message}: blocked by a partition or cut link',
  wasLost: '{message}: lost at random',
  wasDropped: '{message}: dropped in flight',
  wasRefused: '{message}: destination was down',
})

/** Short labels for the timeline bands that show how long a fault lasted. */
export const faultBandStrings = defineStrings('bands', {
  paused: '{node} paused',
  switched: '{node}: {state}',
  removed: '{node} removed',
  down: '{node} down',
  cutOff: '{node} isolated',
})

/** Screen reader labels for a stored item, such as a log entry, in each of its states. */
export const storedItemStateLabels = defineStrings('states', {
  plain: '{text}',
  open: '{text}, not final',
  sure: '{text}, confirmed',
  doubt: '{text}, in doubt',
  out: '{text}, inactive',
  empty: '{text}, missing',
  risk: '{text}, only copy',
  lost: `{text}, acknowledged but ${writeDurabilityLabels.lost}`,
})

/** Why a message has stopped although the user did not hold it. */
export const messageWaitReasonLabels = defineStrings('messageWait', {
  link: 'waiting for its reliable link to heal',
  earlierMessage: 'waiting for an earlier message on its FIFO link',
  scheduler: 'waiting for you to deliver it',
})
