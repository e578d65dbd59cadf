import { expect, test } from 'vitest'
import { fitted } from './group.ts'
import type { Lane } from './build-lanes.ts'
import type { Band } from './bands.ts'

const server = (number: number, ...roles: readonly Band['role'][]): Lane => ({
  node: `n${number}`,
  nodes: [`n${number}`],
  name: `S${number}`,
  isClient: false,
  bands: roles.map((role, i) => ({ from: i, to: roles[i + 1] ? i + 1 : Infinity, role })),
  calls: [],
})

test('while there is room each has a lane of its own', () => {
  const lanes = [server(1, 'up'), server(2, 'up')]
  expect(fitted(lanes, 2)).toBe(lanes)
})

test('what is the same is said once', () => {
  const lanes = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((n) => server(n, 'up', ...(n > 1 && n < 5 ? ['down' as const] : [])))
  expect(fitted(lanes, 4).map(({ name }) => name)).toEqual(['S1, S5–S9', 'S2–S4'])
})

test('of too many that differ, who has led keeps a lane', () => {
  const lanes = [server(1, 'up'), server(2, 'up', 'down'), server(3, 'up', 'paused'), server(4, 'up', 'leads')]
  const shown = fitted(lanes, 2)
  expect(shown.map(({ name }) => name)).toEqual(['S4', '3 others'])
  expect(shown[1]?.nodes).toEqual(expect.arrayContaining(['n1', 'n2', 'n3']))
})
