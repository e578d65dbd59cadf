import { describe, expect, it, vi } from 'vitest'
import { loadScenario, scenarioIds } from './scenario-registry.ts'
import { loadDefaultScenario } from './default-scenario.ts'
import { filesById, loadProtocol } from './protocol-registry.ts'
import { checkBatchExpectations } from '../core/checkers/expectations.ts'
import { playDone } from '../runtime/exercise-grading/grade.ts'
import type { Protocol } from '../core/engine/protocol.ts'
import { createPlan } from '../core/engine/plan.ts'
import { applyVariant } from '../core/engine/parse-scenario.ts'
import type { Expectation, Scenario, Stop } from '../core/engine/scenario.ts'
import { Simulation } from '../core/engine/simulation.ts'
import type { TraceEvent } from '../core/engine/trace.ts'
import { seedsFrom, sampleSeeds } from './protocols/testing/seeds.ts'
import { finish as play, priceOf } from '../runtime/verdicts.ts'

/** What every scenario must do, by being a file: break as it says, be mended as it says, and show what that costs. */

vi.setConfig({ testTimeout: 120_000 })

describe('the catalogue', () => {
  it('refuses an id that is used twice, in whatever letters', () => {
    expect(() =>
      filesById([
        ['a.ts', 'E1'],
        ['b.ts', 'e1'],
      ]),
    ).toThrow('The id e1 is used twice: in a.ts and in b.ts')
  })

  it('finds ids in whatever letters, and says what there is when there is none', async () => {
    expect((await loadScenario('e3')).id).toBe('E3')
    expect((await loadProtocol('RAFT')).id).toBe('raft')
    await expect(loadScenario('E99')).rejects.toThrow(/^scenario: found "E99"; expected one of .*E3/)
    await expect(loadProtocol('zab')).rejects.toThrow(/^protocol: found "zab"; expected one of .*raft/)
  })

  it('lists by letter, then number', () => {
    const padded = (id: string): string => id.replace(/\d+/, (digits) => digits.padStart(4, '0'))
    expect(scenarioIds).toEqual(scenarioIds.toSorted((a, b) => (padded(a) < padded(b) ? -1 : 1)))
  })

  it('gives what the page opens on a name of its own: the library has the whole scenario', async () => {
    const { scenario } = await loadDefaultScenario()
    expect(applyVariant(scenario, 'opening').title).not.toBe(scenario.title)
  })

  it('names each scenario by its file', async () => {
    for (const id of scenarioIds) expect((await loadScenario(id)).id).toBe(id)
  })
})

it.each(scenarioIds)('%s: what it gives a server on its disk is on its disk', async (id) => {
  const scenario = await loadScenario(id)
  const { nodes } = new Simulation(createPlan(scenario, await loadProtocol(scenario.protocol))).world()
  const given = nodes.flatMap(({ state: now, disk }) => {
    const memory = (now.context as { readonly disk?: unknown } | null)?.disk
    return disk === undefined || memory === undefined ? [] : [{ node: now.id, memory, disk }]
  })
  expect(given).toEqual(given.map(({ node, disk }) => ({ node, memory: disk, disk })))
})

type Ended = Omit<ReturnType<typeof play>, 'plan' | 'world'>
const ended = new Map<string, Ended>()

/** Each run is played once, whoever asks about its end. */
function finish(scenario: Scenario, protocol: Protocol, seed = scenario.seed): Ended {
  const run = JSON.stringify({ ...scenario, seed })
  const known = ended.get(run)
  if (known !== undefined) return known
  const { plan: _, world: __, ...end } = play(scenario, protocol, seed)
  ended.set(run, end)
  return end
}

interface Case {
  readonly scenario: Scenario
  readonly protocol: Protocol
}

const cases = await Promise.all(
  scenarioIds.map(async (id): Promise<readonly [id: string, Case]> => {
    const scenario = await loadScenario(id)
    return [id, { scenario, protocol: await loadProtocol(scenario.protocol) }]
  }),
)

/** Each scenario as it is and as each of its variants. */
const runs = cases.flatMap(([id, { scenario, protocol }]) => [
  [`${id} as it is`, { scenario, protocol }] as const,
  ...(scenario.variants ?? []).map((variant) => {
    const varied = applyVariant(scenario, variant.id)
    return [`${id} ${variant.id}`, { scenario: varied, protocol }] as const
  }),
])

describe.each(runs)('%s', (_name, { scenario, protocol }) => {
  it('comes out as it says', () => {
    expect(finish(scenario, protocol).judged.filter(({ met }) => !met)).toEqual([])
  })

  it('expects something', () => {
    expect(scenario.expect).not.toEqual([])
  })

  it('comes out over many seeds as it says', () => {
    const expected = scenario.expect.filter(({ over }) => over !== undefined)
    const judged = expected.flatMap((each) => {
      const seeds = sampleSeeds(each.over?.seeds ?? 0, scenario.seed)
      const results = seeds.map((seed) => finish(scenario, protocol, seed))
      return checkBatchExpectations([ofSome(each, results)], results)
    })
    expect(judged.filter(({ met }) => !met)).toEqual([])
  })

  it('has a script that applies, reaches its stops, and asks questions with one right answer', () => {
    const trace: TraceEvent[] = []
    new Simulation(createPlan(scenario, protocol), { trace }).runTo(scenario.endMs * 1000)
    expect(trace.filter((event) => event.kind === 'script' && !event.applied)).toEqual([])
    for (const stop of scenario.stops ?? []) {
      expect([stop, isReached(stop, trace, scenario)]).toEqual([stop, true])
      expect(stop.ask === undefined).toBe(stop.options === undefined)
      expect(stop.options?.filter(({ right }) => right).length ?? 1).toBe(1)
      expect(stop.options === undefined || stop.because !== undefined).toBe(true)
    }
  })
})

/** Of fewer runs than it speaks of, a share or a mean may be three standard deviations off. */
function ofSome(expectation: Expectation, results: readonly Ended[]): Expectation {
  const { over } = expectation
  if (over === undefined || results.length >= over.seeds) return expectation
  const around = ([least, most]: readonly [number, number], deviationAt: (end: number) => number) =>
    [least - 3 * deviationAt(least), most + 3 * deviationAt(most)] as const
  const ofShare = (share: number) => Math.sqrt((share * (1 - share)) / results.length)
  const values = 'measure' in expectation ? results.map((each) => each.measures[expectation.measure] ?? 0) : []
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length
  const ofMean = () => Math.sqrt(values.reduce((sum, value) => sum + (value - mean) ** 2, 0)) / values.length
  return {
    ...expectation,
    over: {
      ...over,
      ...(over.share && { share: around(over.share, ofShare) }),
      ...(over.mean && { mean: around(over.mean, ofMean) }),
    },
  }
}

function isReached({ when }: Stop, trace: readonly TraceEvent[], { endMs }: Scenario): boolean {
  if (typeof when === 'number') return when <= endMs
  return trace.filter((event) => event.kind === 'note' && event.note === when.note).length >= (when.nth ?? 1)
}

describe.each(cases)('%s', (_id, { scenario, protocol }) => {
  const variants = scenario.variants ?? []

  const { goal, reached, hint, solution } = scenario.lesson ?? {}
  const attempt = ({ script, knobs = {}, rulesOff = [] }: Scenario) =>
    reached && playDone({ script, knobs, rulesOff }, { told: scenario, goal: reached }, protocol).state

  it('has a goal that can be judged, with a hint and a solution that reaches it; doing nothing does not, nor letting nothing happen', () => {
    const parts = [goal, reached, hint, solution]
    expect(parts.every((part) => part !== undefined) || parts.every((part) => part === undefined)).toBe(true)
    if (solution === undefined) return
    expect(attempt({ ...scenario, script: solution })).toBe('reached')
    expect(attempt(scenario)).toBe('missed')
    expect(attempt({ ...scenario, script: [] })).not.toBe('reached')
  })

  // The cure of logs that are read by their clocks is to read them otherwise: view-model/scene/logs/merged-log.test.ts.
  it.skipIf(scenario.logs)('has the fix first, which leaves script, workload and seed alone', () => {
    expect(variants[0]?.id).toBe('fixed')
    expect(
      Object.keys(variants[0]?.patch ?? {}).filter((field) => ['script', 'workload', 'seed'].includes(field)),
    ).toEqual([])
  })

  it('has a price that can be seen', () => {
    for (const variant of variants.filter(({ id, price }) => id === 'fixed' || price !== undefined)) {
      const measures = finish(applyVariant(scenario, variant.id), protocol).measures
      const price = priceOf(variant, protocol, finish(scenario, protocol).measures, measures) ?? { words: '' }
      const isSeen =
        'words' in price
          ? price.words !== ''
          : price.broken !== null && price.fixed !== null && price.broken !== price.fixed
      expect([variant.id, price, isSeen]).toEqual([variant.id, price, true])
    }
  })

  it.skipIf(scenario.logs)(
    'stays mended over many seeds, on which it breaks without the fix',
    () => {
      const seeds = seedsFrom(scenario.seed, 5)
      const fixed = applyVariant(scenario, 'fixed')
      const safe = fixed.expect.flatMap((each) => ('check' in each && each.holds ? [each.check] : []))
      const violatedBy = (which: Scenario, seed: number) =>
        finish(which, protocol, seed).verdicts.filter(({ check, holds }) => safe.includes(check) && holds === false)
      expect(seeds.flatMap((seed) => violatedBy(fixed, seed))).toEqual([])
      const isAbout = scenario.expect.some((each) => 'check' in each && !each.holds && safe.includes(each.check))
      // One that breaks is enough: most do at the first.
      expect(seeds.some((seed) => violatedBy(scenario, seed).length > 0)).toBe(isAbout)
    },
    120_000 + 1000 * seedsFrom(0, 5).length,
  )
})
