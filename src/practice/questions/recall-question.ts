import type { RecallQuestion } from '#practice/recall/definition.ts'
import { gradeAllOrNothing, isSameAnswer } from './answers.ts'
import type { QuestionType } from './question-type.ts'

/** The texts of the options, in the order in which they are shown. */
type Options = readonly string[]

/** Turns a multiple-choice question into a type. Each wrong option is a misconception, and the seed shuffles them. */
export function createRecallQuestionType({ question, right, why, wrong }: RecallQuestion): QuestionType<Options> {
  // The last sentence asks the question, and those before it describe the situation.
  const [, situation = '', asked = question] = /^(.*\.) (\p{Lu}.*)$/su.exec(question) ?? []
  const choose = (text: string) => (options: Options) => ({ option: String(options.indexOf(text)) })
  const diagnoses = Object.fromEntries(wrong.map((option, at) => [`wrong-${at}`, option.why]))
  const type: QuestionType<Options> = {
    traps: ['recall'],
    misconceptions: Object.fromEntries(
      wrong.map(({ answer }, at) => [`wrong-${at}`, { title: `Answers “${answer}”`, answer: choose(answer) }]),
    ),
    generate: (random) => random.shuffle([right, ...wrong.map(({ answer }) => answer)]),
    getPrompt: () => ({ situation, question: asked, instruction: '' }),
    getFields: (options) => [
      {
        id: 'option',
        label: 'Answer',
        type: 'choice',
        hasSentences: true,
        options: options.map((label, at) => ({ value: String(at), label })),
      },
    ],
    getKey: choose(right),
    findMissingPart: (_, answer) => (answer['option'] ? undefined : 'Choose one of the answers.'),
    grade(options, answer) {
      // After the reason against a wrong option, the next reason must say which option it is about.
      const explanation = isSameAnswer(type, options, answer, type.getKey(options))
        ? [why]
        : [`Right answer: ${right}`, why]
      return gradeAllOrNothing(type, options, answer, diagnoses, explanation)
    },
    draw: () => ({ width: 0, height: 0, shapes: [] }),
  }
  return type
}
