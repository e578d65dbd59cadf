// @module-tag slow
import { expect, test, vi } from 'vitest'
import { runExploreCommand } from './command.ts'

test.each([
  [['viewstamped-replication'], 1, 'random'],
  [['viewstamped-replication', '--timeouts', '0'], 0, 'exhaustive'],
  [['viewstamped-replication', '--max-states', '10'], 3, 'exhaustive'],
])('random runs take over for a rule that the case does not need, unless it is limited: %j', async (args, ...want) => {
  const log = vi.spyOn(console, 'log').mockClear().mockReturnValue()
  const status = await runExploreCommand([...args, '--without', 'count-votes-once', '--json'])
  expect([status, JSON.parse(log.mock.calls.join('')).search]).toEqual(want)
})
