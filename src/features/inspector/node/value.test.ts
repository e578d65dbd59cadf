import { expect, test } from 'vitest'
import { toChunkedList } from '../../../core/engine/chunked-list.ts'
import { shortText } from './node.ts'

test('a part of a state fits a row', () => {
  expect([null, undefined, 3, true, 'n1', [], ['n1', 'n2']].map(shortText)).toEqual([
    '–',
    '–',
    '3',
    'true',
    'n1',
    'none',
    'n1, n2',
  ])
  expect(shortText(toChunkedList([1]))).toBe('1 entry')
  expect(shortText(toChunkedList(Array.from({ length: 100 }, (_, i) => i)))).toBe('100 entries')
  expect(shortText(Array.from({ length: 100 }, () => 'entry'))).toBe('100 entries')
  expect(shortText({ index: 2, term: 3 })).toBe('index 2, term 3')
  expect(shortText({ text: 'x'.repeat(200) })).toHaveLength(48)
})
