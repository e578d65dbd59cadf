import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('compare-scene', {
  absent: '–',
  nodeMissing: 'not present',
  state: 'State',
  stateAnd: '{up}, {label}',
  clock: 'Clock',
  exact: 'no offset',
  itemLabel: '{place}: {column}',

  scenario: 'Scenario',
  protocol: 'Protocol',
  seed: 'Seed',
  rule: 'Rule: {rule}',
  script: 'At {time}',

  // The edit that distinguishes one run from another.
  original: 'as opened',
  forkedAt: '{what}, at {time}',
  fromTheStart: '{what}, from the start',
  moved: '{action}, at a different time',
  without: 'Without: {action}',
  changed: '{what}: {before} → {after}',
  separateRun: 'A separate run',

  next: '{time}: {what}',
  nextInBoth: '{time}: {what} This happens in both runs, but with different data.',

  // The outcome of one of the runs.
  fewerOks: '{name} gets an OK {times} instead of {other}.',
  fewerOksOfAll: 'Clients get an OK {times} instead of {other}.',
  noOksOfAll: 'No client gets an OK. In the other run, clients get an OK {other}.',
  noOks: '{name} never gets an OK. In the other run, {name} gets an OK {other}.',
  noOksSoFar: '{name} has no OK yet. In the other run, {name} gets an OK {other}.',
  once: 'once',
  twice: 'twice',
  times: '{count} times',
  guaranteeHolds: '“{title}” holds.',
  measured: '{measure}: {value}.',
  measuredMs: '{measure}: {value} ms.',
})
