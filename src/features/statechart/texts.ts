import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('statechart', {
  title: '{node}, its statechart',
  picture: 'Statechart of {node}; the list below tells it in words',
  now: 'now',
  nowPaused: 'now, paused',
  whenStarted: 'when started',

  // Between asterisks it is strong.
  isDown: '*{node} is down*. Started again, it begins in *{state}*.',
  isIn: '{node} is in *{state}*.',
  isInSince: '{node} has been in *{state}* since {time}, by {event}.',
  isInPaused: '{node} is in *{state}*, and *paused*: nothing reaches it.',
  isInSincePaused: '{node} has been in *{state}* since {time}, by {event}, and is *paused*: nothing reaches it.',
  stays: '{time}: {event}; handled, and it stays there.',
  notForThisState: '{time}: {event}; not for this state.',
  eventFrom: '{event} from {node}',

  guardsThen: 'Guards at that event',
  guards: 'Guards:',
  guardHeld: '{guard}: yes',
  guardFailed: '{guard}: no',
  runningTimers: 'Running timers',

  all: 'All states and transitions',
  inState: 'in {state}',
  nothingLeadsOn: 'Nothing leads on from here.',
  justTaken: '{transition} (just taken)',
  whatStays: '{what}: stays',
  whatBeginsAnew: '{what}: begins anew',
  whatLeadsTo: '{what}: to {state}',
})
