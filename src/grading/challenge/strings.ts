import { defineStrings } from '../../lib/i18n.ts'

/** Each title names a test and not a property, because passing the crash tests does not prove crash tolerance. */
export const requirementTitles = defineStrings('challenge-requirements', {
  'no-faults': 'Run without faults',
  concurrency: 'Test cases with concurrent requests',
  crashes: 'Test cases with crashes',
  partitions: 'Test cases with partitions',
  delays: 'Test cases with delayed messages',
  elections: 'Test cases with competing candidates',
  'leader-changes': 'Test cases with leader changes',
  retries: 'Test cases with retried requests',
  random: 'Test case with a random workload',
  combined: 'All test cases combined',
  search: 'Bug search',
})

export const strings = defineStrings('challenge-grading', {
  // Finding the program.
  noProgram: 'The submission contains no program. Hand in a .js file, or a link to the program.',
  linkName: 'link {number} in {name}',
  invalidJson: '{name} is not valid JSON. Save the file again, or hand in the program as a .js file.',
  noProgramIn: 'There is no program in {name}. Hand in the program as a .js file.',
  otherChallenge: 'The program in {name} is for another challenge, “{title}”.',
  tooLong: 'The program in {name} has {length} characters. The limit is {limit}.',
  doesNotLoad: 'The program does not load: {name}, line {line}: {error}.',
  severalPrograms: 'The submission has several possible answers. The result is for {name}, not for {others}.',
  shippedSolution: 'Apart from comments and layout, the program equals {file}, which is published with Faultline.',
  unchangedStarter: 'The program is the unchanged starter, which earns no points.',

  // The outcome of each requirement.
  basicsPassed: 'No bug found in a run without faults.',
  endCheckedLater:
    'Only the combined runs and the search check how a run ends, such as whether the messages stop or the logs converge.',
  basicsFailed: 'The program fails in a run without faults.',
  basicsUndecided: 'The run without faults could not be checked.',
  notRun: 'Not tested, because the program fails in a run without faults.',
  testCasesPassed: { one: '{passed} of 1 test case passed.', other: '{passed} of {count} test cases passed.' },
  testCasesPassedSeparately: {
    one: '{passed} of 1 test case passed when run on its own.',
    other: '{passed} of {count} test cases passed when run separately.',
  },
  runsPassed: { one: '{passed} of 1 run passed.', other: '{passed} of {count} runs passed.' },
  runsPassedOrUndecided: {
    one: '{passed} of 1 run passed, {undecided} undecided.',
    other: '{passed} of {count} runs passed, {undecided} undecided.',
  },
  searchSkipped: 'Not started, because the program did not pass every run of the test cases.',
  searchFailed: 'The bug search found a failure in its run {runs}.',
  searchUndecided: 'The bug search could not check {undecided} of its {runs} runs.',
  searchTooSlow:
    'The bug search reached the work limit before it finished, so the program could not be graded. It had found no bug until then.',
  noBugFound: 'Bug search: no bug found in {runs} runs.',
  moreUndecided: { one: 'One more run was undecided.', other: '{count} more runs were undecided.' },
  violates: 'Your program violated “{title}”.',
  tooSlow:
    'The program could not be graded, because it reached the work limit during the test cases. Check for long loops and for timers that fire very often.',
})
