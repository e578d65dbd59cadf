import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('statechart', {
  diagramLabel: 'Statechart of {node}. The list below describes it in text.',
  title: 'Statechart of {node}',
  enlarge: 'Enlarge the statechart',
  close: 'Close',
  now: 'current',
  nowPaused: 'current, paused',
  whenStarted: 'on restart',

  // Text between asterisks is rendered in bold.
  isDown: '*{node} has crashed*. A restart resets the machine to *{state}*, where it handles the event start.',
  isIn: '{node} is in state *{state}*.',
  isInSince: '{node} entered state *{state}* at {time} in response to {event}.',
  startedIn: '{node} started in state *{state}* at {time}.',
  isPaused: 'It is *paused* and handles no events.',
  eventHandled: '{time}: {event} was handled without leaving this state.',
  eventIgnored: '{time}: {event} was ignored in this state.',
  eventFrom: '{event} from {node}',

  guardsAtEvent: 'Guard conditions evaluated for this event',
  guards: 'Guards:',
  guardPassed: '{guard}: true',
  guardFailed: '{guard}: false',
  runningTimers: 'Running timers',

  all: 'All states and transitions',
  inState: 'in {state}',
  noTransitions: 'No outgoing transitions.',
  justTaken: '{transition} (last taken)',
  internalTransition: '{what}: stay in this state',
  selfTransition: '{what}: re-enter this state',
  transitionTo: '{what}: go to {state}',
})
