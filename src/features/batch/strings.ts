import { defineStrings } from '../../lib/i18n.ts'

/** Strings for batch runs. In plural strings, `{number}` is the formatted `count`, such as `1,000`. */
export const strings = defineStrings('many', {
  startRuns: { one: 'Start {number} run', other: 'Start {number} runs' },

  runs: { one: '{number} run', other: '{number} runs' },
  running: { one: '{done} of {number} run completed', other: '{done} of {number} runs completed' },
  cancelled: {
    one: 'Canceled after {done} of {number} run',
    other: 'Canceled after {done} of {number} runs',
  },
  stopped: {
    one: 'Stopped after {done} of {number} run',
    other: 'Stopped after {done} of {number} runs',
  },
  runsFailed: {
    one: '{number} run could not be simulated. Seed {seed}: {why}',
    other: '{number} runs could not be simulated. Seed {seed}: {why}',
  },
  done: {
    one: '{number} run completed. See the result under Tools → Many runs.',
    other: '{number} runs completed. See the results under Tools → Many runs.',
  },

  // Series names
  current: 'Current setup',
  fixed: 'With the fix',
  currentInline: 'current setup',
  fixedInline: 'with the fix',

  runShown: 'Showing run {run} (seed {seed}).',
  opened: 'Opened seed {seed} as run {run}. Run A is still available.',
  openedBesideOthers: 'Opened seed {seed} as run {run}. The other runs are still available.',

  // Results
  identicalRuns: {
    one: '{number} run completed. This scenario has fixed delays, so the seed makes no difference.',
    other: 'All {number} runs had the same result. This scenario has fixed delays, so the seed makes no difference.',
  },

  heldInAll: 'held in all {all}',
  heldIn: 'held in {number} of {all}',
  brokeInAll: 'violated in all {all}',
  brokeIn: 'violated in {number} of {all}',
  undecidedInAll: 'undecided in all {all}',
  undecidedIn: 'undecided in {number} of {all}',
  undecided: { one: '{number} undecided', other: '{number} undecided' },

  mean: 'mean {value}',
  runsCensored: { one: '{number} unfinished run', other: '{number} unfinished runs' },
  runsWithoutValue: { one: '{number} run with no data', other: '{number} runs with no data' },
  bar: { one: '{bin}: {number} run', other: '{bin}: {number} runs' },

  knobsGroup: 'Settings',
  networkGroup: 'Network and servers',
  scriptGroup: 'Faults and actions',
  from: 'From',
  to: 'To',
  steps: 'Steps',

  pointOpensHint: 'Select a point to open its typical run and its {extreme}.',
  choosePointHint: 'Select a point to open its typical run or its {extreme}.',
  p5ToP95: '90% of runs between {from} and {to}',
  seedWith: 'seed {seed}: {value}',
})
