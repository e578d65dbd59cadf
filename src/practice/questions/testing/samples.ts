import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { generateQuestion, type QuestionAnswer, type QuestionType } from '../question-type.ts'

export const questionSizes = ['short', 'exam'] as const

/** Returns the questions of the first seeds, at both sizes. */
export const generateSamples = <Given>(type: QuestionType<Given>, seedCount: number): Given[] =>
  questionSizes.flatMap((size) => Array.from({ length: seedCount }, (_, seed) => generateQuestion(type, seed, size)))

/** Returns the run of a question that must have one. */
export function getScenario<Given>(type: QuestionType<Given>, given: Given, answer: QuestionAnswer = {}): Scenario {
  const scenario = type.toScenario?.(given, answer)
  if (!scenario) throw new Error(`This question has no run: ${JSON.stringify(given)}`)
  return scenario
}
