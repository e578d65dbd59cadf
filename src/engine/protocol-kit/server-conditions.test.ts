import { expect, test } from 'vitest'
import { testServers, type Servers } from './server-conditions.ts'

type Condition = (servers: Servers<{ votes: number }>) => boolean

const servers = [1, 0, 1].map((votes, i) => ({
  id: `n${i + 1}`,
  context: { votes },
})) as unknown as Parameters<Condition>[0]
const findRival = (holds: Condition) => testServers(holds, servers, 'n1').rival

test('a server is no rival if it only adds to the number of servers', () => {
  expect(
    findRival((all) => all.every(({ context }) => context.votes === 0 || context.votes === all.length)),
  ).toBeUndefined()
})

test('a server that conflicts is the rival, also if the condition loops over the indexes', () => {
  const countsByIndex: Condition = (all) =>
    Array.from({ length: all.length }, (_, i) => (all[i] as (typeof all)[number]).context.votes).filter(Boolean)
      .length <= 1

  expect(findRival((all) => all.filter(({ context }) => context.votes > 0).length <= 1)).toBe('n3')
  expect(findRival(countsByIndex)).toBe('n3')
})
