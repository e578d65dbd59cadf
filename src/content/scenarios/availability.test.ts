import { describe, expect, test } from 'vitest'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { protocol as store } from '../protocols/partitioned-store/protocol.ts'
import { protocol } from '../protocols/quorum-replication/protocol.ts'
import { finish, priceOf } from '../../runtime/verdicts.ts'
import { scenario as h1 } from './h1-cap-theorem.ts'
import { scenario as h2 } from './h2-partition-detection.ts'

/** Checks the claims that the scenarios make about consistency against availability. */

const seeds = Array.from({ length: 20 }, (_, i) => i + 1)
const finished = (scenario: Scenario, seed = scenario.seed) => finish(scenario, protocol, seed)

function judged(scenario: Scenario, seed?: number) {
  const { verdicts, measures } = finished(scenario, seed)
  return [verdicts.find(({ check }) => check === 'linearizable')?.holds, measures['leastAnsweredShare']]
}

describe('H1', () => {
  const refuse = applyVariant(h1, 'fixed')

  test('with delays that vary: answered or correct, never both (seeds 1 to 20)', () => {
    const network = { delayMs: [5, 15] as [number, number], clientDelayMs: [1, 3] as [number, number] }
    for (const seed of seeds) {
      expect(judged({ ...h1, network }, seed), `seed ${seed}`).toEqual([false, 1])
      expect(judged({ ...refuse, network }, seed), `seed ${seed}`).toEqual([true, 0])
    }
  })

  test('without a cut both are had in both settings, as long as messages are quicker than the timer', () => {
    const network = { delayMs: [5, 15] as [number, number], clientDelayMs: [1, 3] as [number, number] }
    for (const variant of ['whole', 'whole-refuse'])
      for (const seed of seeds)
        expect(judged({ ...applyVariant(h1, variant), network }, seed), `seed ${seed}`).toEqual([true, 1])
  })

  test('a network slower than the timer is a cut to whoever asks', () => {
    const network = { delayMs: [60, 60] as [number, number] }
    expect(judged({ ...applyVariant(h1, 'whole-refuse'), network })[1]).toBe(0)
  })

  test('refusing costs C’s side only: everybody else is answered', () => {
    const outcomes = finished(refuse).world.operations.map(({ client, outcome }) => `${client} ${outcome}`)
    expect(new Set(outcomes)).toEqual(new Set(['c1 ok', 'c2 ok', 'c3 failed']))
  })

  test('C answers when its timer runs out: 100 ms and two short ways after the question', () => {
    const reads = finished(h1).world.operations.filter(({ client }) => client === 'c3')
    expect(reads.map(({ calledAt, returnedAt = NaN }) => (returnedAt - calledAt) / 1000)).toEqual([104, 104])
  })

  test('the price', () => {
    const [fixed] = h1.variants ?? []
    const [broken, mended] = [finished(h1).measures, finished(refuse).measures]
    expect(fixed && priceOf(fixed, protocol, broken, mended)).toEqual({
      name: 'leastAnsweredShare',
      unit: 'share',
      broken: 1,
      fixed: 0,
    })
  })
})

describe('H2', () => {
  const fixed = applyVariant(h2, 'fixed')

  /** Ana asks for so many seats on her side, and Ben for so many on his, all after the cut. */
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
  ])('two databases of ten seats, %i and %i wanted: each sells what it has', (ana, ben) => {
    const { measures, verdicts } = finish(demand(ana, ben), store)
    const sold = [Math.min(10, ana), Math.min(10, ben)] as const
    // Both begin with the same seat.
    expect([measures['ok'], measures['oversold']]).toEqual([sold[0] + sold[1], Math.min(...sold)])
    expect(verdicts.find(({ check }) => check === 'one-database')?.holds).toBe(false)
  })

  test('with detection on no delay makes two of them (seeds 1 to 20)', () => {
    const network = { delayMs: [50, 250] as [number, number], clientDelayMs: [10, 90] as [number, number] }
    const soldTwice = (scenario: Scenario) =>
      seeds.filter((seed) => (finish({ ...scenario, network }, store, seed).measures['oversold'] ?? 0) > 0)
    expect([soldTwice(h2), soldTwice(fixed)]).toEqual([seeds, []])
  })

  test('the longest cut that does no harm ends before the failure timer', () => {
    const harm = (untilMs: number) => {
      const script = h2.script.map((line) => (line.do === 'heal' ? { ...line, atMs: untilMs } : line))
      return finish({ ...h2, script }, store).measures['oversold']
    }
    expect([harm(1305), harm(2005), harm(2455), harm(3005)]).toEqual([0, 0, 0, 7])
  })

  test('one crash of two stops all with detection on, none with it off', () => {
    const stopsAll = (scenario: Scenario) =>
      ['n1', 'n2'].filter((node) => {
        const script = [{ atMs: 1205, do: 'crash' as const, node }]
        const { nodes } = finish({ ...scenario, script }, store).world
        return nodes.every(({ state: now }) => !now.leaf.path.startsWith('serving'))
      })
    expect([stopsAll(h2), stopsAll(fixed)]).toEqual([[], ['n1']])
  })
})
