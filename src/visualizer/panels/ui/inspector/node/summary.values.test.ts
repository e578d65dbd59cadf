import { expect, test } from 'vitest'
import { toChunkedList } from '#engine/simulator/primitives/chunked-list.ts'
import { formatStateValue } from './summary.ts'

test('formats state values to fit in a table row', () => {
  const values = [null, undefined, 3, true, 'n1', [], ['n1', 'n2']]
  expect(values.map(formatStateValue)).toEqual(['–', '–', '3', 'true', 'n1', 'none', 'n1, n2'])
  expect(formatStateValue(toChunkedList([1]))).toBe('1 entry')
  expect(formatStateValue(toChunkedList(Array.from({ length: 100 }, (_, i) => i)))).toBe('100 entries')
  expect(formatStateValue(Array.from({ length: 100 }, () => 'entry'))).toBe('100 entries')
  expect(formatStateValue({ index: 2, term: 3 })).toBe('index 2, term 3')
  expect(formatStateValue({ text: 'x'.repeat(200) })).toHaveLength(48)
})
