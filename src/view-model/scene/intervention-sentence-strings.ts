import { defineStrings } from '../../lib/i18n.ts'

/** UI strings that narrate applied interventions as events. */
export const strings = defineStrings('happened', {
  slow: '{node} now takes {time} longer than usual for every event.',
  fullSpeed: '{node} works at its usual speed.',
  clockAhead: '{node}’s clock is set {time} ahead.',
  clockBehind: '{node}’s clock is set {time} behind.',
  clockCorrect: '{node}’s clock is set right.',
  driftFast: '{node}’s clock now runs fast, by {number} ppm.',
  driftSlow: '{node}’s clock now runs slow, by {number} ppm.',
  noDrift: '{node}’s clock now runs neither fast nor slow.',
  added: '{node} is added.',
  removed: '{node} is removed.',

  // For a server that is down or paused.
  wouldBeSlow: '{node} is {state}. If it ran, it would take {time} longer than usual for every event.',
  wouldBeFullSpeed: '{node} is {state}. If it ran, it would work at its usual speed.',
  wouldNotSync: '{node} is {state}. If it ran, it would not wait for its disk.',
  wouldSync: '{node} is {state}. If it ran, it would wait for its disk.',
  whileInactive: '{text} But {node} is {state}.',

  // Links.
  oneWay: 'from {from} to {to}',
  bothWays: 'between {from} and {to}',
  messages: 'Messages {way}',
  messagesOf: 'Messages “{type}” {way}',
  cut: '{messages} no longer get through.',
  lossy: '{messages} are now lost with a chance of {share}.',
  lossier: '{messages} are now lost with a chance of {share}, beside what the network loses anyway.',
  lossless: '{messages} are lost no more often than usual.',
  slowLink: '{messages} now take {time} longer than usual.',
  linkAtFullSpeed: '{messages} take no longer than usual.',
  typedFaultsRemain: '{text} What is set for one kind of them stays.',
  limitedBandwidth: 'The link {way} now carries {bandwidth}.',
  fullBandwidth: 'The link {way} has its full bandwidth.',

  // Single messages.
  message: 'The message {way}',
  messageOf: 'The message “{type}” {way}',
  drop: '{message} is dropped.',
  duplicate: '{message} is duplicated.',
  hold: '{message} is held on its way.',
  holdFor: '{message} is held on its way, for at most {time}.',
  release: '{message} goes on.',
  tamper: '{message} is tampered with.',

  setKnob: '“{knob}” is set to {value}.',
  ruleEnabled: 'Switched on: {rule}.',
  ruleDisabled: 'Switched off: {rule}.',
})
