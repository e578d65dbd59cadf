import { expect, test } from 'vitest'
import type { CollectionItemStatus, CollectionItem } from '#engine/simulator/protocol/visuals.ts'
import { groupIntoRanges } from './stored-items.ts'

const items = (state: CollectionItemStatus, ...texts: readonly string[]): readonly CollectionItem[] =>
  texts.map((text) => ({ text, state, op: text }))
const summarize = (all: readonly CollectionItem[], ...atRisk: readonly string[]) =>
  groupIntoRanges(all, new Map(atRisk.map((op) => [op, 'atRisk' as const]))).map(
    ({ text, state }) => `${text} ${state}`,
  )

test('shows a single write in full, and consecutive writes as a range', () => {
  expect(summarize(items('confirmed', 'x = 1'))).toEqual(['x = 1 confirmed'])
  expect(summarize(items('confirmed', 'x = 1', 'x = 2', 'x = 3'))).toEqual(['1–3 confirmed'])
  expect(summarize(items('confirmed', 'x = 1', 'x = 2', 'y = 7'))).toEqual(['x = 1, 2 confirmed', 'y = 7 confirmed'])
})

test('starts a new group when the state changes', () => {
  const log = [...items('confirmed', 'x = 1', 'x = 2'), ...items('open', 'x = 3', 'x = 4')]
  expect(summarize(log, 'x = 3', 'x = 4')).toEqual(['1–2 confirmed', '3–4 risk'])
})

test('marks a discarded write as lost only if it is unrecoverable', () => {
  const discarded = items('out', 'x = 3', 'x = 4')
  expect(summarize(discarded, 'x = 4')).toEqual(['3–4 out'])
  const risks = new Map(['x = 4', 'y = 1'].map((op) => [op, 'lost' as const]))
  const states = groupIntoRanges([...discarded, ...items('confirmed', 'y = 1')], risks)
  expect(states.map(({ state }) => state)).toEqual(['out', 'lost', 'lost'])
})

test('replaces many items with a count, and skips empty items', () => {
  expect(summarize(items('open', 'a', '', 'b', 'c', 'd', 'e', 'f', 'g'))).toEqual(['7 entries open'])
  expect(summarize([{ text: '7' }])).toEqual(['7 plain'])
})
