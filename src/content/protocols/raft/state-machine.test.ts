import { expect, test } from 'vitest'
import { chunkedSlice } from '../../../core/engine/chunked-list.ts'
import type { RaftCommand } from './log.ts'
import { applyCommand, EMPTY_STORE } from './state-machine.ts'

const command: RaftCommand = {
  id: 'a',
  client: 'c1',
  session: 'c1#0',
  serial: 1,
  op: 'append',
  key: 'x',
  value: 1,
}

test('returns the cached result when the same entry is applied to the same store', () => {
  expect(applyCommand(EMPTY_STORE, 1, command, true)).toBe(applyCommand(EMPTY_STORE, 1, command, true))
})

test('does not reuse the cached result when `deduplicate` differs', () => {
  const { store } = applyCommand(EMPTY_STORE, 1, command, true)
  const lists = [true, false, true].map((deduplicate) => applyCommand(store, 2, command, deduplicate).store.lists['x'])
  expect(lists.map((list) => list && chunkedSlice(list))).toEqual([[1], [1, 1], [1]])
})
