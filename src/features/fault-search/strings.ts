import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('search', {
  findViolation: 'Find a way to break it',
  findViolationFor: 'Find a way to break it: {suspect}',
  allRulesOn: 'All rules are on. Can it break all the same?',
  searching: 'Searching',
  own: 'It tries your setting with faults that the protocol is built for.',
  elsewhere: 'It now also tries your change in other settings: those of the library, and random ones.',
  shrinking: 'Found one. Making it as short as it gets…',
  stop: 'Stop',
  resume: 'Search on',
  failed: 'The search could not go on: {why}',
  counterexample: 'What was found',
  watch: 'Watch it break',
  besideRule: 'Compare with the rule on',
  besideKnob: 'Compare with it as it was',

  findSolution: 'Find the plainest way to this goal',
  solutionProgress: { one: '{number} run so far', other: '{number} runs so far' },
  solution: {
    one: 'It can be done with {count} fault. The plainest way that the search found:',
    other: 'It can be done with {count} faults. The plainest way that the search found:',
  },
  solutionWithoutFault: 'It can be done without adding a fault. The plainest way that the search found:',
  tightenGoalHint: 'If that is not what you mean, ask for more.',
})
