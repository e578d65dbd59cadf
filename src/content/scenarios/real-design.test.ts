import { describe, expect, test } from 'vitest'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { protocol } from '../protocols/partitioned-store/protocol.ts'
import { sampleSeeds } from '../protocols/testing/seeds.ts'
import { finish } from '../../runtime/verdicts.ts'
import { scenario as j4 } from './j4-state-machine-replication.ts'

/** Checks the claims that the scenarios of chapter 10 make. */

describe('J4', () => {
  const fixed = applyVariant(j4, 'fixed')

  /** So many calls of one procedure, one after the other. */
  const calls = (scenario: Scenario, count: number, op = 'roll'): Scenario => ({
    ...scenario,
    knobs: { ...scenario.knobs, stock: count },
    network: { delayMs: [1, 1] },
    endMs: 10 * count + 1000,
    workload: [{ atMs: 5, every: 10, untilMs: 10 * count, client: 'c1', op, key: 'ticket', to: 'n1' }],
  })

  test.each([
    [1000, 'roll'],
    [200, 'stamp'],
    [200, 'order'],
  ])(
    'where only the call decides, two copies are equal after %i calls of `%s`',
    (count, op) => {
      const { measures, verdicts, world } = finish(calls(fixed, count, op), protocol)
      expect(measures).toMatchObject({ ok: count, callsAlike: null })
      expect(verdicts.filter(({ holds }) => holds === false)).toEqual([])
      expect(world.nodes.filter(({ state: now }) => now.leaf.path.startsWith('serving'))).toHaveLength(2)
    },
    60_000,
  )

  test('two dice agree by luck: after k calls with a chance of 1 in 6 to the k (of seeds 1 to 3000)', () => {
    const four = calls(j4, 4)
    const alike = sampleSeeds(3000).map((seed) => finish(four, protocol, seed).measures['callsAlike'] ?? 4)
    const share = (k: number) => alike.filter((count) => count >= k).length / alike.length
    // Three standard deviations.
    for (const k of [1, 2, 3]) {
      const chance = [1, 1 / 6, 1 / 36, 1 / 216][k] ?? 0
      expect(Math.abs(share(k) - chance)).toBeLessThan(3 * Math.sqrt((chance * (1 - chance)) / alike.length))
    }
  }, 120_000)

  test('ORDER BY without an index reads all rows that wait, LIMIT 1 without it one', () => {
    const rows = (scenario: Scenario, count: number) =>
      finish(calls(scenario, count), protocol).measures['rowsReadPerCall']
    expect([10, 100].map((count) => rows(j4, count))).toEqual([1, 1])
    expect([10, 100].map((count) => rows(fixed, count))).toEqual([5.5, 50.5])
  })

  test('with one procedure left unmended, the comparison serves no call after the first difference', () => {
    const unmended = { ...calls(j4, 50), rulesOff: ['seeded-random'] }
    const { callsAlike, callsServedAfterMismatch, ok } = finish(unmended, protocol).measures
    expect([callsServedAfterMismatch, ok]).toEqual([0, callsAlike])
  })
})
