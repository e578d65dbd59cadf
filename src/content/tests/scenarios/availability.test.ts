import { describe, expect, test } from 'vitest'
import { applyScenarioVariant } from '#core/engine/scenario/parser.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { protocol as store } from '#content/protocols/partitioned-store/protocol.ts'
import { protocol } from '#content/protocols/quorum-replication/protocol.ts'
import { runScenarioHeadless } from '#runtime/verdicts.ts'
import { scenario as h1 } from '#content/protocols/quorum-replication/scenarios/cap-theorem.ts'
import { scenario as h2 } from '#content/protocols/partitioned-store/scenarios/partition-detection.ts'
import { createScenarioRunners, seedsUpTo } from '#content/protocols/testing/scenario-runners.ts'

const seeds = seedsUpTo(20)
const { simulate, fixCost } = createScenarioRunners(protocol)

function capOutcome(scenario: Scenario, seed?: number) {
  const { verdicts, measures } = simulate(scenario, seed)
  return [verdicts.find(({ check }) => check === 'linearizable')?.holds, measures['leastAnsweredShare']]
}

describe('H1', () => {
  const refusing = applyScenarioVariant(h1, 'fixed')
  const jitter: Scenario['network'] = { delayMs: [5, 15], clientDelayMs: [1, 3] }

  test('is available or linearizable but never both, with random delays (seeds 1 to 20)', () => {
    for (const seed of seeds) {
      expect(capOutcome({ ...h1, network: jitter }, seed), `seed ${seed}`).toEqual([false, 1])
      expect(capOutcome({ ...refusing, network: jitter }, seed), `seed ${seed}`).toEqual([true, 0])
    }
  })

  test('is available and linearizable without a partition if delays are below the timeout', () => {
    for (const variant of ['whole', 'whole-refuse']) {
      const scenario = { ...applyScenarioVariant(h1, variant), network: jitter }
      for (const seed of seeds) expect(capOutcome(scenario, seed), `seed ${seed}`).toEqual([true, 1])
    }
  })

  test('treats a network slower than the timeout as a partition', () => {
    const network = { delayMs: [60, 60] as [number, number] }
    expect(capOutcome({ ...applyScenarioVariant(h1, 'whole-refuse'), network })[1]).toBe(0)
  })

  test('refuses only the requests on C’s side of the partition', () => {
    const outcomes = simulate(refusing).world.operations.map(({ client, outcome }) => `${client} ${outcome}`)
    expect(new Set(outcomes)).toEqual(new Set(['c1 ok', 'c2 ok', 'c3 failed']))
  })

  test('responds from C after the 100 ms timeout plus one client round trip', () => {
    const reads = simulate(h1).world.operations.filter(({ client }) => client === 'c3')
    expect(reads.map(({ calledAt, returnedAt = NaN }) => (returnedAt - calledAt) / 1000)).toEqual([104, 104])
  })

  test('reports the lost availability as the cost of the fix', () => {
    expect(fixCost(h1)).toEqual({ name: 'leastAnsweredShare', unit: 'share', broken: 1, fixed: 0 })
  })
})

describe('H2', () => {
  const fixed = applyScenarioVariant(h2, 'fixed')

  /** Returns H2 with `ana` and `ben` seat orders on the two sides, all during the partition. */
  const demand = (ana: number, ben: number): Scenario => ({
    ...h2,
    endMs: 14_000,
    workload: [
      ...Array.from({ length: ana }, () => ['c1', 'n1'] as const),
      ...Array.from({ length: ben }, () => ['c2', 'n2'] as const),
    ].map(([client, to], i) => ({ atMs: 3005 + 7 * i, client, op: 'order', key: 'seat', value: client, to })),
  })

  test.each([
    [4, 4],
    [5, 6],
    [8, 8],
    [12, 3],
    [12, 12],
  ])('sells up to ten seats on each side when the sides get %i and %i orders', (ana, ben) => {
    const { measures, verdicts } = runScenarioHeadless(demand(ana, ben), store)
    const sold = [Math.min(10, ana), Math.min(10, ben)] as const
    // Both sides start selling from the same seat.
    expect([measures['ok'], measures['oversold']]).toEqual([sold[0] + sold[1], Math.min(...sold)])
    expect(verdicts.find(({ check }) => check === 'one-database')?.holds).toBe(false)
  })

  test('never oversells with partition detection on, for random delays (seeds 1 to 20)', () => {
    const network = { delayMs: [50, 250] as [number, number], clientDelayMs: [10, 90] as [number, number] }
    const soldTwice = (scenario: Scenario) =>
      seeds.filter((seed) => (runScenarioHeadless({ ...scenario, network }, store, seed).measures['oversold'] ?? 0) > 0)
    expect([soldTwice(h2), soldTwice(fixed)]).toEqual([seeds, []])
  })

  test('does not oversell if the partition heals before the failure timeout', () => {
    const oversoldAfter = (untilMs: number) => {
      const script = h2.script.map((intervention) =>
        intervention.do === 'heal' ? { ...intervention, atMs: untilMs } : intervention,
      )
      return runScenarioHeadless({ ...h2, script }, store).measures['oversold']
    }
    expect([oversoldAfter(1305), oversoldAfter(2005), oversoldAfter(2455), oversoldAfter(3005)]).toEqual([0, 0, 0, 7])
  })

  test('can stop both servers after one crash only if partition detection is on', () => {
    const fatalCrashes = (scenario: Scenario) =>
      ['n1', 'n2'].filter((node) => {
        const script = [{ atMs: 1205, do: 'crash' as const, node }]
        const { nodes } = runScenarioHeadless({ ...scenario, script }, store).world
        return nodes.every(({ state }) => !state.leaf.path.startsWith('serving'))
      })
    expect([fatalCrashes(h2), fatalCrashes(fixed)]).toEqual([[], ['n1']])
  })
})
