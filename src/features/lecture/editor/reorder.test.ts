import { expect, test } from 'vitest'
import { movePartItems, insertPartItems, shiftPartItem, type PartItem } from './editor-store.ts'

const itemsOf = (keys: string): readonly PartItem[] => keys.split('').map((key) => ({ key, part: { scenario: key } }))
const keysOf = (items: readonly PartItem[]) => items.map(({ key }) => key).join('')
const abcd = itemsOf('abcd')

test('inserts parts at the drop position, or else at the end', () => {
  expect(keysOf(insertPartItems(abcd, itemsOf('x')))).toBe('abcdx')
  expect(keysOf(insertPartItems(abcd, itemsOf('xy'), { key: 'b', side: 'before' }))).toBe('axybcd')
  expect(keysOf(insertPartItems(abcd, itemsOf('x'), { key: 'b', side: 'after' }))).toBe('abxcd')
  expect(keysOf(insertPartItems(abcd, itemsOf('x'), { key: 'gone', side: 'before' }))).toBe('abcdx')
})

test.each([
  ['a', { key: 'c', side: 'after' }, 'bcad'],
  ['d', { key: 'a', side: 'before' }, 'dabc'],
  ['ac', { key: 'd', side: 'after' }, 'bdac'],
  ['b', { key: 'b', side: 'after' }, 'abcd'],
] as const)('moves %s to %o', (keys, position, expected) => {
  expect(keysOf(movePartItems(abcd, new Set(keys), position))).toBe(expected)
})

test('shifts a part by one position, but not past either end', () => {
  expect(keysOf(shiftPartItem(abcd, 'b', -1))).toBe('bacd')
  expect(keysOf(shiftPartItem(abcd, 'b', 1))).toBe('acbd')
  expect(keysOf(shiftPartItem(abcd, 'd', 1))).toBe('abcd')
  expect(keysOf(shiftPartItem(abcd, 'a', -1))).toBe('abcd')
})
