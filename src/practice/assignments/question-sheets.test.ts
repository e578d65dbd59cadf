import { expect, test } from 'vitest'
import { questionCatalog } from '#practice/questions/catalog.ts'
import { loadLatestQuestionType } from '#practice/questions/question-registry.ts'
import { generateQuestion, getTrapForSeed } from '#practice/questions/question-type.ts'
import { generateAssignedQuestions, type QuestionSheetSpec } from './question-sheets.ts'

const types = await Promise.all(
  questionCatalog
    .filter(({ id }) => ['raft-election', 'anomaly', 'two-phase-commit'].includes(id))
    .map((entry) => loadLatestQuestionType(entry)),
)
const students = ['Ana', 'Ben', 'Ana', 'Cleo', 'Dev', 'Eli']

const generate = (change: Partial<QuestionSheetSpec> = {}) => [
  ...generateAssignedQuestions({ name: 'Quiz 1', secret: '', types, questionsPerType: 1, students, ...change }),
]
const getSeeds = (change?: Partial<QuestionSheetSpec>) => generate(change).map(({ address }) => address.seed)

test('every student gets different questions, which their links reproduce', () => {
  const questions = generate()
  expect(new Set(questions.map(({ given }) => JSON.stringify(given))).size).toBe(students.length * types.length)
  for (const { type, address, given } of questions) expect(generateQuestion(type, address.seed)).toEqual(given)
})

test('the seeds depend on the name and the secret, and not on later students', () => {
  const seeds = getSeeds({ students: ['Ana'] })
  expect(getSeeds().slice(0, types.length)).toEqual(seeds)
  expect(getSeeds({ students: ['Ana'], secret: 'x' })).not.toContain(seeds[0])
  expect(getSeeds({ students: ['Ana'], name: 'Quiz 2' })).not.toContain(seeds[0])
})

test('all students get the same traps, unless that would give away answers', () => {
  const questions = generate()
  const hasOneTrap = types.map(({ type }) => {
    const traps = questions.flatMap((question) =>
      question.type === type ? getTrapForSeed(type.traps, question.address.seed) : [],
    )
    return new Set(traps).size === 1
  })
  expect(hasOneTrap).toEqual([true, false, false])
})
