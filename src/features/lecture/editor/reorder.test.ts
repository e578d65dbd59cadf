import { expect, test } from 'vitest'
import {
  moveLecturePartItems,
  insertLecturePartItems,
  shiftLecturePartItem,
  type LecturePartItem,
} from './editor-store.ts'

const itemsOf = (keys: string): readonly LecturePartItem[] =>
  keys.split('').map((key) => ({ key, part: { scenario: key } }))
const keysOf = (items: readonly LecturePartItem[]) => items.map(({ key }) => key).join('')
const abcd = itemsOf('abcd')

test('inserts parts at the drop position, or else at the end', () => {
  expect(keysOf(insertLecturePartItems(abcd, itemsOf('x')))).toBe('abcdx')
  expect(keysOf(insertLecturePartItems(abcd, itemsOf('xy'), { key: 'b', side: 'before' }))).toBe('axybcd')
  expect(keysOf(insertLecturePartItems(abcd, itemsOf('x'), { key: 'b', side: 'after' }))).toBe('abxcd')
  expect(keysOf(insertLecturePartItems(abcd, itemsOf('x'), { key: 'gone', side: 'before' }))).toBe('abcdx')
})

test.each([
  ['a', { key: 'c', side: 'after' }, 'bcad'],
  ['d', { key: 'a', side: 'before' }, 'dabc'],
  ['ac', { key: 'd', side: 'after' }, 'bdac'],
  ['b', { key: 'b', side: 'after' }, 'abcd'],
] as const)('moves %s to %o', (keys, position, expected) => {
  expect(keysOf(moveLecturePartItems(abcd, new Set(keys), position))).toBe(expected)
})

test('shifts a part by one position, but not past either end', () => {
  expect(keysOf(shiftLecturePartItem(abcd, 'b', -1))).toBe('bacd')
  expect(keysOf(shiftLecturePartItem(abcd, 'b', 1))).toBe('acbd')
  expect(keysOf(shiftLecturePartItem(abcd, 'd', 1))).toBe('abcd')
  expect(keysOf(shiftLecturePartItem(abcd, 'a', -1))).toBe('abcd')
})
