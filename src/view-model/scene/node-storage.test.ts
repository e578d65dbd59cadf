import { expect, test } from 'vitest'
import type { ItemState, Item } from '../../core/engine/visuals.ts'
import { bundlesOf } from './node-storage.ts'

const things = (state: ItemState, ...texts: readonly string[]): readonly Item[] =>
  texts.map((text) => ({ text, state, op: text }))
const told = (all: readonly Item[], ...endangered: readonly string[]) =>
  bundlesOf(all, new Map(endangered.map((op) => [op, 'atRisk' as const]))).map(({ text, state }) => `${text} ${state}`)

test('one write is told whole, a row of them as a range', () => {
  expect(told(things('sure', 'x = 1'))).toEqual(['x = 1 sure'])
  expect(told(things('sure', 'x = 1', 'x = 2', 'x = 3'))).toEqual(['1–3 sure'])
  expect(told(things('sure', 'x = 1', 'x = 2', 'y = 7'))).toEqual(['x = 1–2 sure', 'y = 7 sure'])
})

test('what is in another state stands by itself', () => {
  const log = [...things('sure', 'x = 1', 'x = 2'), ...things('open', 'x = 3', 'x = 4')]
  expect(told(log, 'x = 3', 'x = 4')).toEqual(['1–2 sure', '3–4 risk'])
})

test('what one server has set aside is lost only where nobody can bring it back', () => {
  const aside = things('out', 'x = 3', 'x = 4')
  expect(told(aside, 'x = 4')).toEqual(['3–4 out'])
  const states = bundlesOf(
    [...aside, ...things('sure', 'y = 1')],
    new Map([
      ['x = 4', 'lost'],
      ['y = 1', 'lost'],
    ]),
  )
  expect(states.map(({ state }) => state)).toEqual(['out', 'lost', 'lost'])
})

test('more than anybody reads are counted, and what holds nothing is not there', () => {
  expect(told(things('open', 'a', '', 'b', 'c', 'd', 'e', 'f', 'g'))).toEqual(['7 entries open'])
  expect(told([{ text: '7' }])).toEqual(['7 plain'])
})
