import { expect, test } from 'vitest'
import { findNextFocusItem } from './useRovingFocus.ts'

const stop = (id: string, at: number) => ({ id, at })
const rows = [[stop('a1', 1), stop('a2', 5), stop('a3', 9)], [], [stop('c1', 4), stop('c2', 8)]]
const press = (id: string, key: string) => findNextFocusItem(rows, id, key)?.id

test('Left and Right move along a row, Home and End go to its ends, and nothing wraps', () => {
  expect(['ArrowLeft', 'ArrowRight', 'Home', 'End'].map((key) => press('a2', key))).toEqual(['a1', 'a3', 'a1', 'a3'])
  expect([press('a1', 'ArrowLeft'), press('a3', 'ArrowRight')]).toEqual([undefined, undefined])
})

test('Up and Down move to the stop nearest in time in the next non-empty row', () => {
  expect([press('a2', 'ArrowDown'), press('a3', 'ArrowDown')]).toEqual(['c1', 'c2'])
  expect([press('c2', 'ArrowUp'), press('a1', 'ArrowUp')]).toEqual(['a3', undefined])
})
