import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('compare-scene', {
  next: '{time}: {what}',
  nextInBoth: '{time}: {what} This happens in both runs, but with different data.',

  // The outcome of one of the runs.
  fewerOks: '{name} gets an OK {times} instead of {other}.',
  noOks: '{name} never gets an OK. In the other run, {name} gets an OK {other}.',
  noOksSoFar: '{name} has no OK yet. In the other run, {name} gets an OK {other}.',
  measured: '{measure}: {value}.',
  measuredMs: '{measure}: {value} ms.',
})
