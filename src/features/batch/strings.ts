import { defineStrings } from '../../lib/i18n.ts'

/** Strings for batch runs. In plural strings, `{number}` is the formatted `count`, such as `1,000`. */
export const strings = defineStrings('many', {
  title: 'Many runs',
  about:
    'Repeat this scenario with the same faults and settings but different random seeds. Each seed gives different delays, message losses and timeouts, so you can see how often an outcome occurs.',

  // Setup form
  runCount: 'Number of runs',
  startRuns: { one: 'Start {number} run', other: 'Start {number} runs' },
  cancel: 'Cancel',
  scenarioOptions: 'Options',
  compareWithFix: 'Compare with the fix:',
  varyDelays: 'Randomize delays:',
  varyDelaysHint: 'a 10 ms delay becomes 8 to 15 ms',
  seedSpecificWarning: {
    one: 'One of your faults targets a specific message in this run. With other seeds, that message is sent at a different time, so the fault has no effect.',
    other:
      '{count} of your faults target specific messages in this run. With other seeds, those messages are sent at different times, so the faults have no effect.',
  },

  // Progress
  runsCompleted: 'Runs completed',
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
  throughput: '{seconds} s, {number} runs per second',
  runsFailed: {
    one: '{number} run could not be simulated. Seed {seed}: {why}',
    other: '{number} runs could not be simulated. Seed {seed}: {why}',
  },
  done: {
    one: '{number} run completed. See the result under Tools → Many runs.',
    other: '{number} runs completed. See the results under Tools → Many runs.',
  },
  noWorkers:
    'The remaining runs cannot be simulated because the browser stopped the background workers or could not load them. The results so far are kept.',

  // Series names
  current: 'Current setup',
  fixed: 'With the fix',
  currentInline: 'current setup',
  fixedInline: 'with the fix',

  // Opening a run
  seed: 'seed {seed}',
  theFix: 'the fix',
  seedOf: '{what}, seed {seed}',
  openSeed: 'Open seed {seed}',
  runShown: 'Showing run {run} (seed {seed}).',
  opened: 'Opened seed {seed} as run {run}. Run A is still available.',
  openedPair: 'Run {run} is the {is}, and run {other} is the {otherIs}.',
  openedBesideOthers: 'Opened seed {seed} as run {run}. The other runs are still available.',

  // Results
  identicalRuns: {
    one: '{number} run completed. This scenario has fixed delays, so the seed makes no difference.',
    other: 'All {number} runs had the same result. This scenario has fixed delays, so the seed makes no difference.',
  },
  identicalAtEachPoint:
    'For each parameter value, all runs had the same result. This scenario has fixed delays, so the seed has no effect.',
  varyAndRunAgain: 'Randomize delays and run again',
  openWorst: {
    one: 'Open the worst run (seed {seed}, {count} guarantee violated)',
    other: 'Open the worst run (seed {seed}, {count} guarantees violated)',
  },

  // Verdict counts
  violationRates: 'How often each guarantee was violated',
  allHeld: 'All guarantees held in every run',
  someUndecided: {
    one: '{count} guarantee was undecided in every run',
    other: '{count} guarantees were undecided in every run',
  },
  someHeld: { one: '{count} guarantee held in every run', other: '{count} guarantees held in every run' },
  noneYet: 'no results yet',
  openViolation: '{guarantee}, {series}: {counts}. Open seed {seed}',
  heldInAll: 'held in all {all}',
  heldIn: 'held in {number} of {all}',
  brokeInAll: 'violated in all {all}',
  brokeIn: 'violated in {number} of {all}',
  undecidedInAll: 'undecided in all {all}',
  undecidedIn: 'undecided in {number} of {all}',
  undecided: { one: '{number} undecided', other: '{number} undecided' },

  // Predictions
  expectedVsActual: 'Expected and actual results',
  what: 'Quantity',
  publishedMean: 'published mean',
  published: 'Published or calculated value: {value} ({source})',
  expected: 'Expected',
  actual: 'Actual',
  asExpected: 'as expected',
  notAsExpected: 'not as expected',
  holdsIn: 'Runs in which “{guarantee}” holds',
  breaksIn: 'Runs in which “{guarantee}” is violated',
  onAverage: '{measure} (mean)',
  rangeIn: 'Runs in which “{measure}” is {range}',
  anyNumber: 'any number',
  none: 'zero',
  atMost: 'at most {number}',
  atLeast: 'at least {number}',
  range: '{from} to {to}',
  percent: '{number}%',

  // Metric distribution
  distribution: 'Distribution of a metric',
  metric: 'Metric',
  varies: 'Varies between runs',
  constant: 'Same in every run',
  violatedGuarantees: 'Violation rate',
  inEveryRun: '{value} in every run.',
  mean: 'mean {value}',
  runsCensored: { one: '{number} unfinished run', other: '{number} unfinished runs' },
  runsWithoutValue: { one: '{number} run with no data', other: '{number} runs with no data' },
  nothingToMeasure: 'no data',
  censoredHelp:
    '“Unfinished” means that the run ended before the measurement was complete, so the final value is unknown.',
  lowest: 'min',
  median: 'median',
  p95: 'p95',
  atMostP95: 'p95',
  highest: 'max',
  openPercentile: '{stop} {value}: open seed {seed}',
  bar: { one: '{bin}: {number} run', other: '{bin}: {number} runs' },
  openBar: '{bar}. Open seed {seed}',
  barAndSeed: '{bar}, seed {seed}',
  barHint: 'Select a bar to open one of its runs.',
  currentRun: 'run {run}',
  currentValue: '{run}: {value}',

  // Sweep setup
  parameter: 'Parameter sweep',
  noParameter: 'None (vary only the seed)',
  secondParameter: 'Second parameter (one curve per value)',
  noSecondParameter: 'None',
  knobsGroup: 'Settings',
  networkGroup: 'Network and servers',
  scriptGroup: 'Faults and actions',
  parameterWithValue: '{parameter} (currently {value})',
  from: 'From',
  to: 'To',
  steps: 'Steps',
  parameterField: '{parameter}: {field}',
  sweepValues: 'Values to simulate: {values}.',
  automaticDelivery: 'These runs use automatic delivery, because the moves of this run do not fit other seeds.',
  sameSchedule: 'Every run repeats the manual schedule. A move is skipped if its message is not waiting.',
  runsPerPoint: 'Runs per point',

  // Sweep results
  curve: 'Sweep results',
  statistic: 'Statistic',
  medianOption: 'Median',
  meanOption: 'Mean',
  violationRate: 'Runs that violated “{guarantee}” (%)',
  percentileBandsHelp:
    'The darker band contains the middle 50% of the runs, and the lighter band contains the middle 90%.',
  confidenceBandHelp: 'The band shows the 95% confidence interval.',
  undecidedRuns:
    'In some runs, the check could not decide whether the guarantee holds. Each point counts only confirmed violations, and its band allows for the undecided runs. No point is drawn if all runs are undecided.',
  pointOpensHint: 'Select a point to open its typical run and its {extreme}.',
  choosePointHint: 'Select a point to open its typical run or its {extreme}.',
  atPoint: '{point}: {what}.',
  medianIs: 'median {value}',
  p5ToP95: '90% of runs between {from} and {to}',
  invalid: 'cannot be simulated',
  invalidPoint: '{point} cannot be simulated. {why}',
  seedFailed: 'Seed {seed}: {why}',
  typicalRun: 'typical run',
  worstRun: 'worst run',
  highestRun: 'run with the highest value',
  openNamed: 'Open the {name}',
  seedWith: 'seed {seed}: {value}',
  violated: 'violated',
  notViolated: 'no violation found',
  asTable: 'Show as table',
  p5: 'p5',
  runsColumn: 'Runs',

  // Line chart
  censored: 'unfinished',
  curveKeysHelp: 'Use the left and right arrow keys to move between points.',
  curvesKeysHelp:
    'Use the left and right arrow keys to move between points, and the up and down arrow keys to switch curves.',
  logarithmic: '{axis} (log scale)',
  publishedLegend: 'published value and tolerance',
})
