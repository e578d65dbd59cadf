import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('statechart', {
  title: '{node}, its statechart',
  diagramLabel: 'Statechart of {node}; the list below tells it in words',
  now: 'now',
  nowPaused: 'now, paused',
  whenStarted: 'when started',

  // Text between asterisks is rendered in bold.
  isDown: '*{node} is down*. Started again, it begins in *{state}*.',
  isIn: '{node} is in *{state}*.',
  isInSince: '{node} has been in *{state}* since {time}, by {event}.',
  isInPaused: '{node} is in *{state}*, and *paused*: nothing reaches it.',
  isInSincePaused: '{node} has been in *{state}* since {time}, by {event}, and is *paused*: nothing reaches it.',
  eventHandled: '{time}: {event}; handled, and it stays there.',
  eventIgnored: '{time}: {event}; not for this state.',
  eventFrom: '{event} from {node}',

  guardsAtEvent: 'Guards at that event',
  guards: 'Guards:',
  guardPassed: '{guard}: yes',
  guardFailed: '{guard}: no',
  runningTimers: 'Running timers',

  all: 'All states and transitions',
  inState: 'in {state}',
  noTransitions: 'Nothing leads on from here.',
  justTaken: '{transition} (just taken)',
  internalTransition: '{what}: stays',
  selfTransition: '{what}: begins anew',
  transitionTo: '{what}: to {state}',
})
