import { expect, test } from 'vitest'
import { splitPartialLinearization } from './Linearization.tsx'

test('splits the order at each tried position and keeps every call', () => {
  const order = ['a', 'b', 'c', 'd', 'e']
  const places = [
    { after: null, why: 'too early' },
    { after: 'c', why: 'it is 1 there' },
    { after: 'd', why: 'it is 2 there' },
  ]
  expect(splitPartialLinearization({ order, places })).toEqual([
    { ids: [], why: 'too early' },
    { ids: ['a', 'b', 'c'], why: 'it is 1 there' },
    { ids: ['d'], why: 'it is 2 there' },
    { ids: ['e'] },
  ])
})

test('returns one segment if no position was tried', () => {
  expect(splitPartialLinearization({ order: ['a', 'b'], places: [] })).toEqual([{ ids: ['a', 'b'] }])
})
