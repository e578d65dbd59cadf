import { defineStrings } from '../../../lib/i18n.ts'

/** Strings for comparing two runs side by side. */
export const strings = defineStrings('compare-scene', {
  absent: '–',
  nodeMissing: 'not there',
  state: 'State',
  stateAnd: '{up}, {label}',
  clock: 'Clock',
  exact: 'exact',
  itemLabel: '{place}: {column}',

  scenario: 'Scenario',
  protocol: 'Protocol',
  seed: 'Seed',
  rule: 'Rule: {rule}',
  script: 'At {time}',

  // The edit that distinguishes one run from another.
  original: 'as it was opened',
  forkedAt: '{what}, at {time}',
  fromTheStart: '{what}, from the start',
  moved: '{act}, at another time',
  without: 'Without: {act}',
  changed: '{what}: {before} → {after}',
  separateRun: 'A run of its own',

  next: '{time}: {what}',
  nextInBoth: '{time}: {what} That is so in both runs, but not with the same data.',

  // The outcome of one of the runs.
  fewerOks: '{name} is served {times}, not {other}.',
  fewerOksOfAll: 'People are served {times}, not {other}.',
  noOksOfAll: 'Nobody is served; in the other run people are, {other}.',
  noOks: '{name} is never served; in the other run {other}.',
  noOksSoFar: '{name} has not been served; in the other run {other}.',
  once: 'once',
  twice: 'twice',
  times: '{count} times',
  measured: '{measure}: {value}.',
  measuredMs: '{measure}: {value} ms.',
})
