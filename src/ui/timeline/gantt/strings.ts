import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('strip', {
  inUnits: '{number} {unit}',
  ms: 'ms',
  s: 's',
  inQueue: '{count} queued',
  localClocks: 'In local clock time (dots are responses)',
  realTime: 'In real time',
  networkLane: 'Network',
  partition: 'partition',
  cut: 'link cut',
  refused: 'rejected',
  noOk: 'no OK',
  stillWaiting: 'still waiting',
  lane: '{name}: {bars}',
})
