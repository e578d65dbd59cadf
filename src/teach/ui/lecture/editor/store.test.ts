import { expect, test } from 'vitest'
import { moveItems, insertItems, shiftItem, type PartItem } from './store.ts'

const itemsOf = (keys: string): readonly PartItem[] => keys.split('').map((key) => ({ key, part: { scenario: key } }))
const keysOf = (items: readonly PartItem[]) => items.map(({ key }) => key).join('')
const abcd = itemsOf('abcd')

test('inserts parts at the drop position, or else at the end', () => {
  expect(keysOf(insertItems(abcd, itemsOf('x')))).toBe('abcdx')
  expect(keysOf(insertItems(abcd, itemsOf('xy'), { key: 'b', side: 'before' }))).toBe('axybcd')
  expect(keysOf(insertItems(abcd, itemsOf('x'), { key: 'b', side: 'after' }))).toBe('abxcd')
  expect(keysOf(insertItems(abcd, itemsOf('x'), { key: 'gone', side: 'before' }))).toBe('abcdx')
})

test.each([
  ['a', { key: 'c', side: 'after' }, 'bcad'],
  ['d', { key: 'a', side: 'before' }, 'dabc'],
  ['ac', { key: 'd', side: 'after' }, 'bdac'],
  ['b', { key: 'b', side: 'after' }, 'abcd'],
] as const)('moves %s to %o', (keys, position, expected) => {
  expect(keysOf(moveItems(abcd, new Set(keys), position))).toBe(expected)
})

test('shifts a part by one position, but not past either end', () => {
  expect(keysOf(shiftItem(abcd, 'b', -1))).toBe('bacd')
  expect(keysOf(shiftItem(abcd, 'b', 1))).toBe('acbd')
  expect(keysOf(shiftItem(abcd, 'd', 1))).toBe('abcd')
  expect(keysOf(shiftItem(abcd, 'a', -1))).toBe('abcd')
})
