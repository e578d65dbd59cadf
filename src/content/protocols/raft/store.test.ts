import { expect, test } from 'vitest'
import { chunkedSlice } from '../../../core/engine/chunked-list.ts'
import type { Command } from './log.ts'
import { apply, emptyStore } from './store.ts'

const command: Command = {
  id: 'a',
  client: 'c1',
  session: 'c1#0',
  serial: 1,
  op: 'append',
  key: 'x',
  value: 1,
}

test('servers that apply the same entry to the same store share what comes of it', () => {
  expect(apply(emptyStore, 1, command, true)).toBe(apply(emptyStore, 1, command, true))
})

test('a repetition is applied again by whoever has that rule off, also right after one who has it on', () => {
  const { store } = apply(emptyStore, 1, command, true)
  const lists = [true, false, true].map((once) => apply(store, 2, command, once).store.lists['x'])
  expect(lists.map((list) => list && chunkedSlice(list))).toEqual([[1], [1, 1], [1]])
})
