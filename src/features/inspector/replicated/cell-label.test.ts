import { expect, test } from 'vitest'
import { formatReplicaCell } from './ReplicaGrids.tsx'

const nameOf = (id: string) => id

test('a long timestamp does not truncate the value', () => {
  const cell = { at: 'row', text: 'nothing', version: '6.040 s', description: 'Nothing.' }
  expect(formatReplicaCell(cell, nameOf)).toBe('nothing · 6.040 s')
})

test('truncates a long list at the start', () => {
  expect(formatReplicaCell({ at: 'x', text: '1 2 3 4 5 6 7 8 9', description: 'Nine.' }, nameOf)).toBe('…3 4 5 6 7 8 9')
})
