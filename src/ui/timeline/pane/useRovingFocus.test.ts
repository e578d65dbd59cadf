import { expect, test } from 'vitest'
import { neighbour } from './useRovingFocus.ts'

const stop = (id: string, at: number) => ({ id, at })
const rows = [[stop('a1', 1), stop('a2', 5), stop('a3', 9)], [], [stop('c1', 4), stop('c2', 8)]]
const from = (id: string, key: string) => neighbour(rows, id, key)?.id

test('left and right lead along a row, Home and End to its ends, and no further', () => {
  expect(['ArrowLeft', 'ArrowRight', 'Home', 'End'].map((key) => from('a2', key))).toEqual(['a1', 'a3', 'a1', 'a3'])
  expect([from('a1', 'ArrowLeft'), from('a3', 'ArrowRight')]).toEqual([undefined, undefined])
})

test('up and down lead to what is nearest in time in the next row that has any', () => {
  expect([from('a2', 'ArrowDown'), from('a3', 'ArrowDown')]).toEqual(['c1', 'c2'])
  expect([from('c2', 'ArrowUp'), from('a1', 'ArrowUp')]).toEqual(['a3', undefined])
})
