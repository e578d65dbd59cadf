import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('strip', {
  inUnits: '{number} {unit}',
  ms: 'ms',
  s: 's',
  inQueue: '{count} in line',
  localClocks: 'By their own clocks; a dot is an answer',
  realTime: 'As it was',
  networkLane: 'The line',
  cut: 'cut',
  refused: 'refused',
  noOk: 'no OK',
  stillWaiting: 'still waiting',
  lane: '{name}: {bars}',
})
