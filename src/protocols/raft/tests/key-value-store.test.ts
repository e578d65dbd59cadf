import { expect, test } from 'vitest'
import { chunkedListSlice } from '#engine/simulator/primitives/chunked-list.ts'
import { applyCommand, EMPTY_KEY_VALUE_STORE, type Command } from '../key-value-store.ts'

const command: Command = { id: 'a', client: 'c1', session: 'c1#0', serial: 1, op: 'append', key: 'x', value: 1 }

test('returns the cached result when the same entry is applied to the same store', () => {
  expect(applyCommand(EMPTY_KEY_VALUE_STORE, 1, command, true)).toBe(
    applyCommand(EMPTY_KEY_VALUE_STORE, 1, command, true),
  )
})

test('does not reuse the cached result when `deduplicate` differs', () => {
  const { store } = applyCommand(EMPTY_KEY_VALUE_STORE, 1, command, true)
  const lists = [true, false, true].map((deduplicate) => applyCommand(store, 2, command, deduplicate).store.lists['x'])
  expect(lists.map((list) => list && chunkedListSlice(list))).toEqual([[1], [1, 1], [1]])
})
