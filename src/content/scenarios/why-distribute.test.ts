import { describe, expect, test } from 'vitest'
import { msToMicros } from '../../core/engine/protocol.ts'
import { createPlan } from '../../core/engine/plan.ts'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { Simulation } from '../../core/engine/simulation.ts'
import { protocol } from '../protocols/machine-failures/protocol.ts'
import { protocol as services } from '../protocols/service-calls/protocol.ts'
import { protocol as swarm } from '../protocols/drone-swarm/protocol.ts'
import { sampleSeeds } from '../protocols/testing/seeds.ts'
import { finish } from '../../runtime/verdicts.ts'
import { scenario as a1 } from './a1-single-point-of-failure.ts'
import { scenario as a11 } from './a11-queueing-and-pooled-capacity.ts'
import { scenario as a4 } from './a4-shared-dependencies.ts'
import { scenario as a6 } from './a6-availability-mttf-and-mttr.ts'

/** Checks the claims that the scenarios of chapter 1 make. */

const LONG = { timeout: 60_000 }

describe('A1', () => {
  const fixed = applyVariant(a1, 'fixed')
  const longestGap = swarm.metrics.find(({ id }) => id === 'longestGapMs')
  const gapOf = (scenario: Scenario, seed: number) => {
    if (!longestGap) throw new Error('the swarm measures the longest gap')
    const simulation = new Simulation(createPlan({ ...scenario, seed }, swarm), { reducers: [longestGap] })
    simulation.runTo(msToMicros(8000))
    return longestGap.value(simulation.getReducerState(longestGap), msToMicros(8000)) ?? NaN
  }

  test('six drones act until the crash, and none from 7,010 ms to the end, while all six are up', () => {
    const ending = (endMs: number) => finish({ ...a1, endMs, expect: [] }, swarm).measures
    for (const ms of [11, 2000, 5100, 7009.9])
      expect(ending(ms)).toMatchObject({ activeDrones: 6, idleHealthyDrones: 0 })
    for (const ms of [7010, 9000, a1.endMs]) expect(ending(ms)).toMatchObject({ activeDrones: 0, idleHealthyDrones: 6 })
  })

  test('elected: the longest gap between orders is the shortest of six timeouts and three times one way', LONG, () => {
    const gaps = sampleSeeds(1000)
      .map((seed) => gapOf(fixed, seed))
      .toSorted((a, b) => a - b)
    // The shortest of six between 600 and 1,200 is at most x in 1 − (1 − (x − 600) / 600)⁶ of all runs.
    const quantile = (share: number) => 600 + 600 * (1 - Math.exp(Math.log(1 - share) / 6)) + 30
    for (const share of [0.1, 0.5, 0.9]) {
      expect(Math.abs((gaps[share * gaps.length] ?? NaN) - quantile(share))).toBeLessThan(
        15 * Math.sqrt(1000 / gaps.length),
      )
    }
    expect(gaps[0]).toBeGreaterThanOrEqual(630)
    expect(gaps.at(-1)).toBeLessThan(1160)
  })

  test(
    'where messages take 5 to 15 ms the vote splits twice in a row once in a thousand, and drones stop',
    LONG,
    () => {
      const varied: Scenario = { ...fixed, network: { delayMs: [5, 15] } }
      const seeds = new Set([...sampleSeeds(1000), 772])
      expect([...seeds].filter((seed) => gapOf(varied, seed) > 2000)).toEqual([772])
      expect(gapOf(varied, 772)).toBeLessThan(2500)
    },
  )

  test('cut off with two drones, HQ gives up command and both stand still until the cut heals', () => {
    const cut = applyVariant(a1, 'cut-off')
    const healed: Scenario = { ...cut, script: [...cut.script, { atMs: 12_000, do: 'heal' }], expect: [] }
    const idle = (endMs: number) => finish({ ...healed, endMs }, swarm).measures['idleHealthyDrones']
    expect([8000, 8011, 11_999, 14_000].map(idle)).toEqual([0, 2, 2, 0])
  })

  test('the smallest number of dead that stops every healthy drone is four of seven, HQ among them', () => {
    const { solution = [] } = a1.lesson ?? {}
    const idleAfter = (dead: number) =>
      finish({ ...a1, script: solution.slice(0, 1 + dead), expect: [] }, swarm).measures
    expect([1, 2, 3].map((dead) => idleAfter(dead)['activeDrones'])).toEqual([6, 5, 4])
    expect(idleAfter(4)).toMatchObject({ activeDrones: 0, idleHealthyDrones: 3 })
  })
})

describe('A6', () => {
  const measures = (knobs: Scenario['knobs'], seed = a6.seed) =>
    finish({ ...a6, knobs: { ...a6.knobs, ...knobs }, expect: [] }, protocol, seed).measures

  test.each([
    [336, 16.8],
    [24, 1.2],
    [0.5, 1.5 / 60],
  ])('the same five breakdowns, rebuilt in %d h: %d h a year', (ttrHours, hours) => {
    const { failures, downHoursPerYear } = measures({ ttrHours })
    expect(failures).toBe(5)
    expect(downHoursPerYear).toBeCloseTo(hours, 3)
  })

  test('99.99 % of a server that breaks once in twenty years: rebuilt in 17.5 h, and not in 17.6', () => {
    const upPct = (ttrHours: number) => measures({ ttrHours })['upPct']
    expect(upPct(17.5)).toBeGreaterThanOrEqual(99.99)
    expect(upPct(17.6)).toBeLessThan(99.99)
  })

  test('and of one that breaks at 9 % a year in 9.7 h (mean of seeds 1 to 200, within 3 σ)', () => {
    const seeds = Array.from({ length: 200 }, (_, i) => i + 1)
    const hours = seeds.map((seed) => measures({ afrPct: 9, ttrHours: 9.7 }, seed)['downHoursPerYear'] ?? NaN)
    const mean = hours.reduce((sum, each) => sum + each, 0) / seeds.length
    expect(Math.abs(mean / 0.8766 - 1)).toBeLessThan(3 / Math.sqrt(0.09 * 100 * seeds.length))
  })

  test('what breaks, and when, is the same with a spare and without, however long rebuilding takes', () => {
    const firstOf = (scenario: Scenario) => {
      const of = (endMs: number) => finish({ ...scenario, endMs, expect: [] }, protocol).measures['failures']
      return [of(59_011), of(59_012)]
    }
    for (const id of ['fixed', 'a-day', 'half-an-hour']) {
      expect(firstOf(applyVariant(a6, id))).toEqual(firstOf(a6))
    }
    expect(firstOf(a6)).toEqual([0, 1])
  })

  test('a rack without power takes its pairs with it: twenty services for a day, on every seed (1 to 20)', () => {
    const [dark, lit] = ['same-rack', 'fixed'].map((id) => applyVariant(a6, id))
    if (!dark || !lit) throw new Error('A6 has other variants')
    for (let seed = 1; seed <= 20; seed++) {
      const [without, withPower] = [dark, lit].map((run) => finish(run, protocol, seed).measures['downHours'])
      expect(Math.abs((without ?? 0) - (withPower ?? 0) - 480), `seed ${seed}`).toBeLessThan(0.1)
    }
  })
})

describe('A4', () => {
  /** Those without whom no page comes, each stopped alone. */
  const aloneEnough = (scenario: Scenario) =>
    createPlan(scenario, services)
      .nodes.filter(({ client }) => !client)
      .map(({ id }) => id)
      .filter((node) => {
        const script = [{ atMs: 50, do: 'crash', node }] as const
        return finish({ ...scenario, script, expect: [] }, services).measures['ok'] === 0
      })

  test('two of six machines can stop everything, after the fix one', () => {
    expect(aloneEnough(a4)).toEqual(['licences', 'storage'])
    expect(aloneEnough(applyVariant(a4, 'fixed'))).toEqual(['licences'])
  })
})

describe('A11', () => {
  test('one line is shorter than four, whatever the seed', LONG, () => {
    const answeredAfterMs = (scenario: Scenario, seed: number) =>
      finish({ ...scenario, seed, expect: [] }, services).measures['answeredAfterMs'] ?? NaN
    for (const seed of [2, 3, 4])
      expect(answeredAfterMs(applyVariant(a11, 'fixed'), seed)).toBeLessThan(answeredAfterMs(a11, seed) / 1.5)
  })
})
