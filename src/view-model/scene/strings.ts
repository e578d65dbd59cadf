import { writeDurabilityLabels } from '../../lib/acknowledged-write-status.ts'
import { defineStrings } from '../../lib/i18n.ts'

/** UI strings that describe a run, shared by the stage, the panels and the CLI. */
export const strings = defineStrings('scene', {
  bandwidth: '{number} kbit/s',
  down: 'down',
  paused: 'paused',

  clockFast: 'clock {time} ahead',
  clockSlow: 'clock {time} behind',
  onlyCopy: 'only copy',
  onlyCopyOf: 'only copy: {what}',
  copiesDown: 'replicas down',
  copiesDownOf: 'replicas down: {what}',
  lostWrite: writeDurabilityLabels.lost,
  lostWriteOf: `${writeDurabilityLabels.lost}: {what}`,
  byzantine: 'Byzantine',

  // Links.
  link: 'Link {a} – {b}',
  oneWay: '{what} {from} → {to}',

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
  removed: '{node} removed',
})

/** Screen reader labels for a stored item, such as a log entry, in each of its states. */
export const storedItemStateLabels = defineStrings('states', {
  plain: '{text}',
  open: '{text}, not final',
  confirmed: '{text}, confirmed',
  uncertain: '{text}, in doubt',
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
