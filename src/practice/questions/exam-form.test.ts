// @module-tag slow
import { describe, expect, test } from 'vitest'
import type { HistoryCase, HistoryOperation } from '#practice/cases/history/notation.ts'
import { questionCatalog } from './catalog.ts'
import { createConflictReason } from './consistency/conflict-reason.ts'
import { createOptionField, scoreField } from './marking-scheme.ts'
import { loadLatestQuestionType } from './question-registry.ts'
import { generateQuestion, getTrapForSeed, type QuestionType } from './question-type.ts'

const questionsPerTrap = Math.ceil(Number(process.env['SEEDS'] ?? 10) / 10)
const seeds = Array.from({ length: 50 * questionsPerTrap }, (_, seed) => seed)

const generateEachTrap = (type: QuestionType) =>
  type.traps
    .flatMap((trap) => seeds.filter((seed) => getTrapForSeed(type.traps, seed) === trap).slice(0, questionsPerTrap))
    .map((seed) => generateQuestion(type, seed, 'exam'))

describe.each(questionCatalog)('$id', async (entry) => {
  const { type } = await loadLatestQuestionType(entry, 'exam')
  const questions = generateEachTrap(type)

  test('the key earns full marks with every valid reason, and a wrong no has none', () => {
    for (const given of questions) {
      const key = type.getKey(given)
      expect(type.grade(given, key).score).toBe(1)

      const reason = type.markingScheme?.getReason?.(given)
      expect(key['possible'] === 'yes' ? reason?.keys : []).toEqual([])
      if (!reason?.isAsked(key)) continue

      for (const other of reason.keys) {
        expect(type.grade(given, { ...key, ...other }).score).toBe(1)
        for (const field of reason.fields) {
          const options = 'options' in field ? field.options.map(({ value }) => value) : []
          expect(other[field.id]).not.toHaveLength(0)
          expect(options).toEqual(expect.arrayContaining([other[field.id]].flat()))
        }
      }
    }
  })

  test('one click on an option, or on None, earns at most a quarter', () => {
    for (const given of questions)
      for (const field of type.getFields(given)) {
        const clicks = field.type === 'choice' ? field.options.map(({ value }) => value) : [[]]
        for (const value of clicks) expect(type.grade(given, { [field.id]: value }).score).toBeLessThanOrEqual(0.25)
      }
  })
})

test.each([
  ['exam', 4.5],
  ['online', 2],
] as const)('in the %s form, three right totals of four earn %d of 6 marks', async (form, marks) => {
  const { type, entry } = await loadLatestQuestionType({ id: 'mutex-messages' }, form)
  const given = generateQuestion(type, 1, 'exam')
  const answer = Object.fromEntries(Object.entries(type.getKey(given)).slice(1))
  expect(type.grade(given, answer).score * entry.marks).toBe(marks)
})

test.each([
  ['set', 'dcb', 0.75],
  ['set', 'abcde', 0.5],
  ['set', 'abcdef', 0],
  ['sequence', 'abdc', 0.5],
  ['sequence', 'abcde', 0.8],
] as const)('for the %s abcd, %s scores %d', (kind, chosen, score) => {
  const field = createOptionField(kind, 'x', '', 'abcdef'.split(''))
  expect(scoreField(field, { x: chosen.split('') }, { x: 'abcd'.split('') })).toBe(score)
})

/** Lists the valid reasons for a history in which A writes 1 until `writeEnd`, and B reads `values` from time 1 on. */
function listReasons(values: readonly string[], writeEnd: number, keepsRealTime: boolean): string[] {
  const reads = values.map((value, at): HistoryOperation => ({
    client: 1,
    action: 'read',
    key: 'x',
    value,
    start: 2 * at + 1,
    end: 2 * at + 2,
  }))
  const history: HistoryCase = {
    clients: ['A', 'B'].map((name) => ({ name, line: 0 })),
    operations: [{ client: 0, action: 'write', key: 'x', value: '1', start: 0, end: writeEnd }, ...reads],
    isTimed: true,
    initial: [['', 'nil']],
  }
  return createConflictReason(history, keepsRealTime).keys.map(({ conflict }) => String(conflict))
}

test('each conflict in a history is a valid reason, but not with an unrelated read', () => {
  expect(listReasons(['nil', '1', '1', 'nil'], 9, false)).toEqual(['B.2,B.4', 'B.3,B.4', 'B.2,B.3,B.4'])
})

test('a stale read is a valid reason alone, or with an earlier read of the new value', () => {
  expect(listReasons(['nil', '1', 'nil', '1'], 3.5, true)).toEqual(['B.3', 'B.2,B.3'])
})
