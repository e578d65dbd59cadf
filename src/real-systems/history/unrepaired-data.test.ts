import { expect, test } from 'vitest'
import {
  buildSequentialEdnHistory,
  checkHistoryText,
  checkSequentialOps,
  getHistoryParseError,
} from './testing/history-helpers.ts'

const setModels = ['set', 'g-set', 'broadcast'] as const

test.each(setModels)('a read of a %s must not contain an element twice', (model) => {
  for (const initial of [undefined, 'any'] as const)
    for (const adds of [['add 4'], ['add 4', 'add 4']]) {
      const text = buildSequentialEdnHistory(...adds, 'read nil -> [4 4]', 'read nil -> [4]')
      expect(checkHistoryText(text, { model, ...(initial && { initial }) })).toMatchObject({
        holds: false,
        why: expect.stringContaining('a set cannot contain 4 more than once'),
      })
    }
})

test('a duplicate is a violation under every initial value and every guessed model', () => {
  const result = checkSequentialOps('add 4', 'read nil -> [4 4]')
  expect(result).toMatchObject({ holds: false, why: expect.not.stringMatching(/assumes|weaker rule/) })
})

test.each(setModels)('a read of a %s must contain only initial and added elements', (model) => {
  for (const other of ['add 1', 'add 9 -> :fail']) {
    const text = buildSequentialEdnHistory('add 1', other, 'read nil -> [1 9]')
    expect(checkHistoryText(text, { model }).holds).toBe(false)
    expect(checkHistoryText(text, { model, initial: { value: [9] } }).holds).toBe(true)
  }
})

test('a g-counter with an unknown initial value is undecided', () => {
  const text = buildSequentialEdnHistory('add 1', 'read nil -> 6')
  expect(checkHistoryText(text, { model: 'g-counter', initial: 'any' }).holds).toBeNull()
})

test.each([
  [['add 1', 'read nil -> 1', 'read nil -> nil'], null],
  [['read nil -> nil', 'add 1', 'read nil -> 1'], true],
  [['txn [[:write :x 1]]', 'txn [[:read :x nil]]'], null],
  [['txn [[:read :x nil]]', 'txn [[:write :x 1]]'], true],
])('%j passes only if it also passes with its reads of nil', (operations, holds) => {
  expect(checkSequentialOps(...operations).holds).toBe(holds)
})

test.each([
  ['"f":"read","value":1', 'the result in the field out'],
  ['"f":"cas","v":[1,2],"out":"failed"', 'true or false'],
])('%s is an error, because its result would be lost', (fields, expected) => {
  expect(getHistoryParseError(`{"ops":[{"p":0,"call":0,"ret":1,${fields}}]}`)).toContain(expected)
})

test('a Porcupine read returns its value if the key exists, whatever the field Ok of its struct says', () => {
  const operations = [
    { ClientId: 0, Input: { Op: 'write', Value: 1 }, Call: 0, Output: {}, Return: 1 },
    { ClientId: 0, Input: { Op: 'read' }, Call: 2, Output: { Ok: false, Exists: true, Value: 1 }, Return: 3 },
  ]
  expect(checkHistoryText(JSON.stringify(operations)).holds).toBe(true)
})
