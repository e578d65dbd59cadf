import { expect, test } from 'vitest'
import { cellBrief } from './Replicated.tsx'

const nameOf = (id: string) => id

test('a value is whole, however long its stamp is', () => {
  const cell = { at: 'row', text: 'nothing', version: '6.040 s', description: 'Nothing.' }
  expect(cellBrief(cell, nameOf)).toBe('nothing · 6.040 s')
})

test('of a long list the end is shown', () => {
  expect(cellBrief({ at: 'x', text: '1 2 3 4 5 6 7 8 9', description: 'Nine.' }, nameOf)).toBe('…3 4 5 6 7 8 9')
})
