import { defineStrings } from '../../lib/i18n.ts'

/** Strings for batch runs. In plural strings, `{number}` is the formatted `count`, such as `1,000`. */
export const strings = defineStrings('many', {
  title: 'Many runs',
  about:
    'The same scenario, faults and settings, with different luck each time: every seed draws its own delays, losses and timeouts. How often does what happens here happen?',

  // Setup form
  runCount: 'How many times',
  startRuns: { one: 'Run it {number} time', other: 'Run it {number} times' },
  cancel: 'Cancel',
  scenarioOptions: 'Of what',
  compareWithFix: 'Beside it, with the fix:',
  varyDelays: 'Let delays vary:',
  varyDelaysHint: '10 ms become 8 to 15 ms',
  seedSpecificWarning: {
    one: 'A line of your script names a message of this very run. Under other seeds it is sent at another moment, and the line does nothing.',
    other:
      '{count} lines of your script name a message of this very run. Under other seeds it is sent at another moment, and the line does nothing.',
  },

  // Progress
  runsCompleted: 'Runs played',
  runs: { one: '{number} run', other: '{number} runs' },
  running: { one: '{done} of {number} run so far', other: '{done} of {number} runs so far' },
  cancelled: {
    one: '{done} of {number} run, then cancelled',
    other: '{done} of {number} runs, then cancelled',
  },
  stopped: {
    one: '{done} of {number} run, then stopped',
    other: '{done} of {number} runs, then stopped',
  },
  throughput: '{seconds} s, {number} a second',
  runsFailed: {
    one: '{number} run could not be played. Seed {seed}: {why}',
    other: '{number} runs could not be played. Seed {seed}: {why}',
  },
  done: { one: '{number} run done: see Many runs', other: '{number} runs done: see Many runs' },
  noWorkers:
    'No worker is left to play the rest: the browser has stopped them or could not load them. What is in stays.',
  workerLost: {
    one: 'A worker was stopped by the browser; the other one plays its share.',
    other: 'A worker was stopped by the browser; the other {count} play its share.',
  },

  // Series names
  current: 'As it is',
  fixed: 'With the fix',
  currentInline: 'as it is',
  fixedInline: 'with the fix',

  // Opening a run
  seed: 'seed {seed}',
  theFix: 'the fix',
  seedOf: '{what}, seed {seed}',
  openSeed: 'Open seed {seed}',
  runShown: 'Run {run} is seed {seed}.',
  opened: 'Run {run} is seed {seed}. Run A is kept.',
  openedPair: 'Run {run} is the {is}, run {other} the {otherIs}.',
  openedBesideOthers: 'Run {run} is seed {seed}. The others are kept.',

  // Results
  identicalRuns: {
    one: 'All {number} run came out alike: the delays in this scenario are fixed, so luck has nothing to change.',
    other: 'All {number} runs came out alike: the delays in this scenario are fixed, so luck has nothing to change.',
  },
  identicalAtEachPoint:
    'At each point all runs came out alike: the delays in this scenario are fixed, so luck has nothing to change.',
  varyAndRunAgain: 'Let delays vary, and run it again',
  openWorst: {
    one: 'See the worst: seed {seed}, {count} promise broken',
    other: 'See the worst: seed {seed}, {count} promises broken',
  },

  // Verdict counts
  violationRates: 'How often each promise broke',
  allHeld: 'All promises held in every run',
  someUndecided: {
    one: '{count} promise was decided in no run',
    other: '{count} promises were decided in no run',
  },
  someHeld: { one: '{count} promise held in every run', other: '{count} promises held in every run' },
  noneYet: 'none yet',
  openViolation: '{promise}, {series}: {counts}. Open seed {seed}',
  heldInAll: 'held in all {all}',
  heldIn: 'held in {number} of {all}',
  brokeInAll: 'broke in all {all}',
  brokeIn: 'broke in {number} of {all}',
  undecidedInAll: 'undecided in all {all}',
  undecidedIn: 'undecided in {number} of {all}',
  undecided: { one: '{number} undecided', other: '{number} undecided' },

  // Predictions
  expectedVsActual: 'Expected, and what happened',
  what: 'What',
  publishedMean: 'published mean',
  published: 'Published or by a formula: {value} ({source})',
  expected: 'Expected',
  actual: 'Came',
  asExpected: 'as expected',
  notAsExpected: 'not as expected',
  holdsIn: '{promise}: holds in',
  breaksIn: '{promise}: breaks in',
  onAverage: '{measure}: on average',
  rangeIn: '{measure}: {range} in',
  anyNumber: 'any number',
  none: 'none',
  atMost: 'at most {number}',
  atLeast: 'at least {number}',
  range: '{from} to {to}',
  percent: '{number} %',

  // Metric distribution
  distribution: 'How a measure is spread',
  metric: 'Measure',
  varies: 'Differs from run to run',
  constant: 'The same in every run',
  violatedGuarantees: 'How often a promise broke',
  inEveryRun: '{value} in every run.',
  mean: 'mean {value}',
  runsCensored: { one: '{number} run not yet', other: '{number} runs not yet' },
  runsWithoutValue: { one: '{number} run with nothing to measure', other: '{number} runs with nothing to measure' },
  nothingToMeasure: 'nothing to measure',
  censoredHelp: '“Not yet”: it was not over when the run ended, so nobody knows what it comes to.',
  lowest: 'lowest',
  median: 'median',
  p95: '95 %',
  atMostP95: '95 % ≤',
  highest: 'highest',
  openPercentile: '{stop} {value}: open seed {seed}',
  bar: { one: '{bin}: {number} run', other: '{bin}: {number} runs' },
  openBar: '{bar}. Open seed {seed}',
  barAndSeed: '{bar}, seed {seed}',
  barHint: 'A bar opens one of its runs.',
  currentRun: 'run {run}',
  currentValue: '{run}: {value}',

  // Sweep setup
  parameter: 'Turn a dial, and see the curve',
  noParameter: 'None: only the seed changes',
  secondParameter: 'A curve for each value of',
  noSecondParameter: 'Nothing else',
  knobsGroup: 'Settings',
  networkGroup: 'Network and servers',
  scriptGroup: 'The script',
  parameterWithValue: '{dial} (now {value})',
  from: 'From',
  to: 'To',
  steps: 'Steps',
  parameterField: '{dial}: {field}',
  sweepValues: 'Played at {values}.',
  runsPerPoint: 'Runs at each point',

  // Sweep results
  curve: 'The curve',
  statistic: 'What is drawn',
  medianOption: 'Median',
  meanOption: 'Mean',
  violationRate: 'Runs that broke “{promise}”, %',
  percentileBandsHelp: 'The darker band holds the middle half of the runs, the lighter one nine in ten.',
  confidenceBandHelp: 'The band is where the true share lies, with 95 % confidence.',
  undecidedRuns:
    'The check is undecided in some runs. A point counts only the known violations, and its band also covers the undecided runs. No point is drawn where all runs are undecided.',
  pointOpensHint: 'A point opens its typical run and its {extreme}.',
  choosePointHint: 'Choose a point to open its typical run or its {extreme}.',
  atPoint: '{point}: {what}.',
  medianIs: 'median {value}',
  p5ToP95: 'nine in ten from {from} to {to}',
  invalid: 'cannot be played',
  invalidPoint: '{point}: this cannot be played. {why}',
  seedFailed: 'Seed {seed}: {why}',
  typicalRun: 'typical run',
  worstRun: 'worst run',
  highestRun: 'highest run',
  openNamed: 'See the {name}',
  seedWith: 'seed {seed}: {value}',
  violated: 'it broke',
  notViolated: 'no violation found',
  asTable: 'As a table',
  p5: '5 %',
  runsColumn: 'Runs',

  // Line chart
  censored: 'not yet',
  curveKeysHelp: 'The left and right arrows lead from point to point.',
  curvesKeysHelp: 'The left and right arrows lead from point to point, up and down to the other curves.',
  logarithmic: '{axis} (logarithmic)',
  publishedLegend: 'published, with the tolerance around it',
})
