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
  searchFailed: 'The bug search found a failure in its run {runs}.',
  searchUndecided: 'The bug search could not check {undecided} of its {runs} runs.',
})
