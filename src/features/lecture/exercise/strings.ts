import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('exercise', {
  breaks: 'Guarantee is violated',
  holds: 'Guarantee holds for the entire run',
  violatedOption: 'violated: {guarantee}',
  holdsOption: 'holds: {guarantee}',
  exactly: 'exactly',
  least: 'at least',
  most: 'at most',
  amount: 'Number',
  violateGoal: 'Violate the guarantee “{guarantee}”.',
  holdGoal: 'Make sure that the guarantee “{guarantee}” holds until the end of the run.',
  measureExactly: 'Get the metric “{measure}” to exactly {wanted}.',
  measureLeast: 'Get the metric “{measure}” to {wanted} or more.',
  measureMost: 'Get the metric “{measure}” to {wanted} or less.',

  // Public answers
  solutionIsPublic:
    'The solution of this goal is public. It ships with Faultline, and students can reveal it by opening the scenario and choosing “Give up”. A submission that equals it is flagged.',
  solutionInScenario:
    'The solution of this goal is part of your scenario, so students can read it in their link. A submission that equals it is flagged.',
  customGoalIsChecked:
    'Students see whether their run reaches the goal before they submit it, and they can use “Find the simplest solution” in their own lecture editor.',

  // Variants
  perStudent: 'Give each student their own variant',
  studentIdLabel: 'Id that students enter',
  noSolution:
    'No variants are possible without a reference solution that reaches the goal. Choose “Find the simplest solution”, or solve the exercise yourself and paste the link to your run. Until then, all students get the same run.',
  fixedByText:
    'No variants are possible, because the goal description names a point in time and refers to a server by its number. Write server names, such as S1, or leave out the time.',
  noCandidate:
    'This id gets the original run. With other server names or times, the solution failed or the run took another course.',
})
