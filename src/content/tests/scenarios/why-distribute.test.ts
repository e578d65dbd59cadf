import { describe, expect, test } from 'vitest'
import { msToMicros } from '#core/engine/protocol.ts'
import { createRunPlan } from '#core/engine/plan.ts'
import { applyScenarioVariant } from '#core/engine/scenario/parser.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { Simulation } from '#core/engine/simulation.ts'
import { protocol } from '#content/protocols/machine-failures/protocol.ts'
import { protocol as services } from '#content/protocols/service-calls/protocol.ts'
import { protocol as swarm } from '#content/protocols/drone-swarm/protocol.ts'
import { reducedTestSeeds } from '#content/protocols/testing/random-test-seeds.ts'
import { runScenarioHeadless } from '#runtime/verdicts.ts'
import { scenario as a1 } from '#content/protocols/drone-swarm/scenarios/single-point-of-failure.ts'
import { scenario as a11 } from '#content/protocols/service-calls/scenarios/queueing-and-pooled-capacity.ts'
import { scenario as a4 } from '#content/protocols/service-calls/scenarios/shared-dependencies.ts'
import { scenario as a6 } from '#content/protocols/machine-failures/scenarios/availability-mttf-and-mttr.ts'

/** Verifies the claims of the scenarios on why to distribute. */

describe('A1', () => {
  const fixed = applyScenarioVariant(a1, 'fixed')
  const longestGap = swarm.metrics.find(({ id }) => id === 'longestGapMs')
  const longestGapMs = (scenario: Scenario, seed: number) => {
    if (!longestGap) throw new Error('the longestGapMs metric is missing')
    const simulation = new Simulation(createRunPlan({ ...scenario, seed }, swarm), { reducers: [longestGap] })
    simulation.runTo(msToMicros(8000))
    return longestGap.value(simulation.getReducerState(longestGap), msToMicros(8000)) ?? NaN
  }

  test('all six drones are active until 7,010 ms, then healthy but idle', () => {
    const metricsUntil = (endMs: number) => runScenarioHeadless({ ...a1, endMs, expect: [] }, swarm).measures
    for (const ms of [11, 2000, 5100, 7009.9])
      expect(metricsUntil(ms)).toMatchObject({ activeDrones: 6, idleHealthyDrones: 0 })
    for (const ms of [7010, 9000, a1.endMs])
      expect(metricsUntil(ms)).toMatchObject({ activeDrones: 0, idleHealthyDrones: 6 })
  })

  test('with elections, the longest gap is the shortest timeout plus three message delays', () => {
    const gaps = reducedTestSeeds(1000)
      .map((seed) => longestGapMs(fixed, seed))
      .toSorted((a, b) => a - b)
    // The minimum of six timeouts uniform in [600, 1200] has the CDF 1 − (1 − (x − 600) / 600)⁶.
    const quantile = (fraction: number) => 600 + 600 * (1 - Math.exp(Math.log(1 - fraction) / 6)) + 30
    for (const fraction of [0.1, 0.5, 0.9]) {
      expect(Math.abs((gaps[fraction * gaps.length] ?? NaN) - quantile(fraction))).toBeLessThan(
        15 * Math.sqrt(1000 / gaps.length),
      )
    }
    expect(gaps[0]).toBeGreaterThanOrEqual(630)
    expect(gaps.at(-1)).toBeLessThan(1160)
  })

  test('with delays of 5 to 15 ms, 1 seed in 1000 has two split votes and a gap over 2 s', () => {
    const varied: Scenario = { ...fixed, network: { delayMs: [5, 15] } }
    const seeds = new Set([...reducedTestSeeds(1000), 772])
    expect([...seeds].filter((seed) => longestGapMs(varied, seed) > 2000)).toEqual([772])
    expect(longestGapMs(varied, 772)).toBeLessThan(2500)
  })

  test('HQ steps down in a minority partition, and its two drones idle until it heals', () => {
    const cut = applyScenarioVariant(a1, 'cut-off')
    const healed: Scenario = { ...cut, script: [...cut.script, { atMs: 12_000, do: 'heal' }], expect: [] }
    const idle = (endMs: number) => runScenarioHeadless({ ...healed, endMs }, swarm).measures['idleHealthyDrones']
    expect([8000, 8011, 11_999, 14_000].map(idle)).toEqual([0, 2, 2, 0])
  })

  test('four of seven nodes, including HQ, must crash to stop all healthy drones', () => {
    const { solution = [] } = a1.lesson ?? {}
    const idleAfter = (crashCount: number) =>
      runScenarioHeadless({ ...a1, script: solution.slice(0, 1 + crashCount), expect: [] }, swarm).measures
    expect([1, 2, 3].map((crashCount) => idleAfter(crashCount)['activeDrones'])).toEqual([6, 5, 4])
    expect(idleAfter(4)).toMatchObject({ activeDrones: 0, idleHealthyDrones: 3 })
  })
})

describe('A6', () => {
  const measures = (knobs: Scenario['knobs'], seed = a6.seed) =>
    runScenarioHeadless({ ...a6, knobs: { ...a6.knobs, ...knobs }, expect: [] }, protocol, seed).measures

  test.each([
    [336, 16.8],
    [24, 1.2],
    [0.5, 1.5 / 60],
  ])('five failures with a repair time of %d h cause %d h of downtime a year', (ttrHours, hours) => {
    const { failures, downHoursPerYear } = measures({ ttrHours })
    expect(failures).toBe(5)
    expect(downHoursPerYear).toBeCloseTo(hours, 3)
  })

  test('one failure in twenty years meets 99.99 % with a 17.5 h repair but not 17.6 h', () => {
    const upPct = (ttrHours: number) => measures({ ttrHours })['upPct']
    expect(upPct(17.5)).toBeGreaterThanOrEqual(99.99)
    expect(upPct(17.6)).toBeLessThan(99.99)
  })

  test('a 9 % annual failure rate meets 99.99 % with a 9.7 h repair (200 seeds, 3 σ)', () => {
    const seeds = Array.from({ length: 200 }, (_, i) => i + 1)
    const hours = seeds.map((seed) => measures({ afrPct: 9, ttrHours: 9.7 }, seed)['downHoursPerYear'] ?? NaN)
    const mean = hours.reduce((sum, value) => sum + value, 0) / seeds.length
    expect(Math.abs(mean / 0.8766 - 1)).toBeLessThan(3 / Math.sqrt(0.09 * 100 * seeds.length))
  })

  test('the first failure time does not depend on spares or the repair time', () => {
    const aroundFirstFailure = (scenario: Scenario) => {
      const failuresUntil = (endMs: number) =>
        runScenarioHeadless({ ...scenario, endMs, expect: [] }, protocol).measures['failures']
      return [failuresUntil(59_011), failuresUntil(59_012)]
    }
    for (const id of ['fixed', 'a-day', 'half-an-hour']) {
      expect(aroundFirstFailure(applyScenarioVariant(a6, id))).toEqual(aroundFirstFailure(a6))
    }
    expect(aroundFirstFailure(a6)).toEqual([0, 1])
  })

  test('a rack power outage takes down twenty same-rack pairs for a day (seeds 1 to 20)', () => {
    const [sameRack, separateRacks] = ['same-rack', 'fixed'].map((id) => applyScenarioVariant(a6, id))
    if (!sameRack || !separateRacks) throw new Error('A6 lacks an expected variant')
    for (let seed = 1; seed <= 20; seed++) {
      const [withOutage, withoutOutage] = [sameRack, separateRacks].map(
        (run) => runScenarioHeadless(run, protocol, seed).measures['downHours'],
      )
      expect(Math.abs((withOutage ?? 0) - (withoutOutage ?? 0) - 480), `seed ${seed}`).toBeLessThan(0.1)
    }
  })
})

describe('A4', () => {
  /** Returns the servers whose crash alone makes every request fail. */
  const singlePointsOfFailure = (scenario: Scenario) =>
    createRunPlan(scenario, services)
      .nodes.filter(({ client }) => !client)
      .map(({ id }) => id)
      .filter((node) => {
        const script = [{ atMs: 50, do: 'crash', node }] as const
        return runScenarioHeadless({ ...scenario, script, expect: [] }, services).measures['ok'] === 0
      })

  test('has two single points of failure, and one after the fix', () => {
    expect(singlePointsOfFailure(a4)).toEqual(['licences', 'storage'])
    expect(singlePointsOfFailure(applyScenarioVariant(a4, 'fixed'))).toEqual(['licences'])
  })
})

describe('A11', () => {
  test('a shared queue responds faster than four separate queues (seeds 2 to 4)', () => {
    const answeredAfterMs = (scenario: Scenario, seed: number) =>
      runScenarioHeadless({ ...scenario, seed, expect: [] }, services).measures['answeredAfterMs'] ?? NaN
    for (const seed of [2, 3, 4])
      expect(answeredAfterMs(applyScenarioVariant(a11, 'fixed'), seed)).toBeLessThan(answeredAfterMs(a11, seed) / 1.5)
  })
})
