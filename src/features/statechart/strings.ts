import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('statechart', {
  now: 'current',
  nowPaused: 'current, paused',
  whenStarted: 'on restart',

  isInSince: '{node} entered state *{state}* at {time} in response to {event}.',
  startedIn: '{node} started in state *{state}* at {time}.',
})
