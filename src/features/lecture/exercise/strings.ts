import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('exercise', {
  // Creating an exercise
  exercise: 'Exercise for students',
  exerciseHint:
    'Anyone with the lecture link can do the exercise and submit a link to their run. Choose Submissions to grade them.',
  setGoal: 'Use this goal',
  customGoal: 'Set a custom goal',
  remove: 'Remove exercise',
  goal: 'Goal description',
  condition: 'Success condition',
  breaks: 'Guarantee is violated',
  holds: 'Guarantee holds for the entire run',
  violatedOption: 'violated: {guarantee}',
  holdsOption: 'holds: {guarantee}',
  measured: 'Metric at the end of the run',
  keepCondition: 'Keep the current condition',
  comparison: 'Comparison',
  exactly: 'exactly',
  least: 'at least',
  most: 'at most',
  amount: 'Number',
  faults: 'Maximum number of added faults',
  anyNumber: 'no limit',
  alreadyReached: 'The run already reaches this goal without any changes. Choose a different goal.',
  violateGoal: 'Violate the guarantee “{guarantee}”.',
  holdGoal: 'Make sure that the guarantee “{guarantee}” holds until the end of the run.',
  measureExactly: 'Get the metric “{measure}” to exactly {wanted}.',
  measureLeast: 'Get the metric “{measure}” to {wanted} or more.',
  measureMost: 'Get the metric “{measure}” to {wanted} or less.',

  collapsedTitle: 'Exercise: {goal}',
  submissionsFor: 'Submissions for {title}',
  submissions: 'Submissions',

  // Public answers
  solutionIsPublic:
    'The solution of this goal is public. It ships with Faultline, and students can reveal it by opening the scenario and choosing “Give up”. A submission that equals it is flagged.',
  solutionInScenario:
    'The solution of this goal is part of your scenario, so students can read it in their link. A submission that equals it is flagged.',
  customGoalIsChecked:
    'Students see whether their run reaches the goal before they submit it, and they can use “Find the simplest solution” in their own lecture editor.',

  // Variants
  perStudent: 'Give each student their own variant',
  sameRunHint:
    'All students now get the same run, so they can copy each other’s answers. Select this option to see how often a copied answer works with variants.',
  perStudentHint:
    'Students enter an id, which should be one that your LMS exports. Where possible, the servers in their variant swap names and the events start later. A variant has no captions or questions.',
  studentIdLabel: 'Id that students enter',
  defaultStudentIdLabel: 'Email address',
  sampleId: 'Preview for the id',
  deriving: 'Creating the variant…',
  sampling: 'Testing {count} sample students…',
  derivationFailed: 'The variant could not be created. Reload the page and try again.',
  renamed: '{from} is now {to}',
  shifted: 'The events start {time} later.',
  hintHidden: 'Students do not get the hint, because it could be untrue of their variant.',
  noSolution:
    'No variants are possible without a reference solution that reaches the goal. Choose “Find the simplest solution”, or solve the exercise yourself and paste the link to your run. Until then, all students get the same run.',
  fixedByText:
    'No variants are possible, because the goal description names a point in time and refers to a server by its number. Write server names, such as S1, or leave out the time.',
  noCandidate:
    'This id gets the original run. With other server names or times, the solution failed or the run took another course.',
  sample:
    '{students} sample students get {distinct} different runs. Copied with the same servers and times, a classmate’s answer works for {classmate} of the {students}, and the solution of the original run works for {original}.',
  sampleOriginals: {
    one: '{count} of the students gets the original run.',
    other: '{count} of the students get the original run.',
  },
  noVariants:
    'No variants were found for {students} sample students, so they all get the same run. With other server names or times, the solution failed or the run took another course.',
  weakVariants: 'Variants do little against copying in this exercise.',
  adaptable: 'A student who understands the solution of the original run can still adapt it.',
  ownSolution: 'Link to your own solution',
  setReference: 'Use as reference solution',
  readLink: 'Use link',
  solutionInLink:
    'The students’ link contains your reference solution, because their browser needs it to create a variant. The page does not show it, but a student who decodes the link can read it.',
  otherRun: 'This link is not a run of this exercise. Open the exercise, solve it, and copy the link from Share.',

  // Opening a variant
  ownVariant: 'Your variant',
  ownVariantHint:
    'Each student solves their own variant of this exercise. It depends on what you enter here, so check it. A solution under another id earns no points.',
  openVariant: 'Open my variant',
  watchLesson: 'Watch the original run first',
  variantFor: 'Variant for {id}',
  changeId: 'Change id',

  // Submitting a solution
  submit: 'Hand in',
  name: 'Your name',
  why: 'Explain the result in two sentences',
  isReached: '✓ Your run reaches the goal.',
  gradingFailed: 'Your run could not be checked. You can still hand it in.',
  checking: 'Checking your run…',
  linkPlaceholder: 'Enter your name and explanation to get your link.',
  sendLinkHint:
    'Nothing has been sent yet. Paste this link into the assignment on your course’s site, or send it to your lecturer. It contains your run, name and explanation.',
})
