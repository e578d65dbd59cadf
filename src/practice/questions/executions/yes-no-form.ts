import { memoizeWeak } from '#engine/lib/memoize.ts'
import type { Figure, FigureLayoutMode } from '#practice/figure/figure.ts'
import { gradeAllOrNothing } from '../answers.ts'
import { scoreVerdictWithReason } from '../marking-scheme.ts'
import type { QuestionAnswer, QuestionType, Reason } from '../question-type.ts'
import type { Step } from './steps.ts'
import type { ExecutionTask } from './task.ts'

export const POSSIBLE_FIELD = 'possible'

/** The answer to a question: a proof that no execution reaches the target, or one that does with its `steps`. */
export interface Possibility {
  readonly reason: string
  readonly steps?: readonly Step[]
}

interface PossibilitySpec<Given, State> extends Pick<QuestionType<Given>, 'traps' | 'generate'> {
  readonly protocol: string
  readonly misconceptions: Readonly<
    Record<string, { readonly title: string; readonly diagnosis: string; saysYes(this: void, given: Given): boolean }>
  >
  /** `situation` states the bounds. Neither text may depend on the answer. */
  getPrompt(given: Given): { readonly situation: string; readonly question: string }
  getTask(this: void, given: Given): ExecutionTask<State>
  solve(this: void, given: Given): Possibility
  /** Returns what a mock exam asks after a no. */
  getReason(given: Given): Omit<Reason, 'isAsked'>
  draw(given: Given, layout: FigureLayoutMode): Figure
}

const OPTIONS = [
  { value: 'yes', label: 'Yes' },
  { value: 'no', label: 'No' },
]

const toAnswer = (isPossible: boolean): QuestionAnswer => ({ [POSSIBLE_FIELD]: isPossible ? 'yes' : 'no' })

/** Creates an "Is it possible?" question as it is asked on paper. Half of the `traps` must have each answer. */
export function createPossibilityType<Given extends object, State>(
  spec: PossibilitySpec<Given, State>,
): QuestionType<Given> {
  const solve = memoizeWeak(spec.solve)
  const misconceptions = Object.entries(spec.misconceptions)
  const diagnoses = Object.fromEntries(misconceptions.map(([id, { diagnosis }]) => [id, diagnosis]))
  const type: QuestionType<Given> = {
    traps: spec.traps,
    isTrapTheAnswer: true,
    misconceptions: Object.fromEntries(
      misconceptions.map(([id, { title, saysYes }]) => [id, { title, answer: (given) => toAnswer(saysYes(given)) }]),
    ),
    generate: spec.generate,
    getPrompt: (given) => ({ ...spec.getPrompt(given), instruction: '' }),
    getFields: () => [{ id: POSSIBLE_FIELD, label: 'Is it possible?', type: 'choice', options: OPTIONS }],
    getKey: (given) => toAnswer(solve(given).steps !== undefined),
    grade(given, answer) {
      const { steps, reason } = solve(given)
      return gradeAllOrNothing(type, given, answer, diagnoses, [`It is ${steps ? '' : 'not '}possible. ${reason}`])
    },
    markingScheme: {
      getReason: (given) => ({ ...spec.getReason(given), isAsked: (answer) => answer[POSSIBLE_FIELD] === 'no' }),
      score: scoreVerdictWithReason,
    },
    draw: (given, _answer, { layout }) => spec.draw(given, layout),
    execution: {
      protocol: spec.protocol,
      getTask: spec.getTask,
      getSolution: (given) => solve(given).steps,
    },
  }
  return type
}
