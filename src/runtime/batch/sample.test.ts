import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../content/scenario-registry.ts'
import { median, percentile } from '../../core/checkers/service-metrics.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { runToEnd } from '../verdicts.ts'
import { BROKE, HELD, UNDECIDED, type Names, type Outcome } from './outcome.ts'
import { isCensored, leastOf, meanOf, medianOf, percentileOf, runAt, sampleOf, type Amount } from './sample.ts'
import { scenarioAt } from './sweep.ts'

const names: Names = { checks: [{ id: 'safe', title: 'Safe' }], measures: [{ id: 'tookMs', unit: 'ms' }] }

const runOf = (amount: Amount | null, seed: number): Outcome => ({
  seed,
  checksum: '',
  verdicts: [HELD],
  measures: [amount === null ? null : leastOf(amount)],
  ...(amount !== null && isCensored(amount) && { notYet: { 0: amount.atLeast } }),
})
const times = (...amounts: (Amount | null)[]) => sampleOf(amounts.map(runOf), { measure: 'tookMs' }, names)

describe('what many runs come to', () => {
  it('has a median but no mean where one time of five is not over', () => {
    const sample = times(30, 10, { atLeast: 100 }, 20, 40)
    expect([medianOf(sample), meanOf(sample), percentileOf(sample, 100)]).toEqual([
      30,
      { atLeast: 40 },
      { atLeast: 100 },
    ])
    expect([runAt(sample, 50)?.seed, runAt(sample, 100)?.seed, sample.notYet]).toEqual([0, 2, 1])
  })

  it('has no median where a time that was cut off early may lie on either side of it', () => {
    expect(medianOf(times({ atLeast: 5 }, 10, 20))).toEqual({ atLeast: 10 })
  })

  it('counts runs with nothing to measure apart', () => {
    expect(times(null, 7)).toMatchObject({ observed: [{ seed: 1, amount: 7 }], silent: 1 })
    expect(meanOf(times(null))).toBeNull()
  })

  it('reads of a check the share of all runs in which it broke', () => {
    const said = [BROKE, HELD, UNDECIDED, HELD] as const
    const outcomes = said.map((each, seed): Outcome => ({ ...runOf(0, seed), verdicts: [each] }))
    const sample = sampleOf(outcomes, { check: 'safe' }, names)
    expect([meanOf(sample), sample.silent]).toEqual([0.25, 1])
    expect(() => sampleOf(outcomes, { check: 'sound' }, names)).toThrow('found "sound"; expected "safe"')
  })

  it('says nothing that would be untrue had the runs been played on', () => {
    const run = fc.record({ took: fc.nat(30), endsAfter: fc.nat(40) })
    fc.assert(
      fc.property(fc.array(run, { minLength: 1 }), fc.nat(100), (runs, percent) => {
        const sample = times(...runs.map(({ took, endsAfter }) => (took <= endsAfter ? took : { atLeast: endsAfter })))
        const truth = runs.map(({ took }) => took).sort((a, b) => a - b)
        const isTrue = (said: Amount | null, value: number | null) =>
          said !== null && value !== null && (isCensored(said) ? said.atLeast <= value : said === value)
        return (
          isTrue(percentileOf(sample, percent), percentile(truth, percent)) &&
          isTrue(medianOf(sample), median(truth)) &&
          isTrue(meanOf(sample), truth.reduce((sum, each) => sum + each) / truth.length)
        )
      }),
    )
  })
})

describe('what the end of a run cuts off', () => {
  const notYetIn = async (id: string, patch: Record<string, unknown>) => {
    const scenario = scenarioAt(await loadScenario(id), { patch })
    return runToEnd(scenario, await loadProtocol(scenario.protocol)).censored
  }

  it('is the time without a leader, and the election, while still nobody leads', async () => {
    expect(await notYetIn('F1', {})).toEqual({ leaderlessMs: 2019, electionRounds: 20 })
    expect(await notYetIn('F1', { knobs: { electionTimeoutMs: [100, 200] } })).toEqual({})
  })

  it('is the time to restore where a client was never served again, and a wait that still lasts', async () => {
    const knobs = { writeQuorum: 3 }
    expect(await notYetIn('G2', { knobs })).toEqual({ timeToRestoreMs: 1095 })
    expect(await notYetIn('G2', { knobs, endMs: 2200 })).toMatchObject({ longestWaitMs: 495 })
  })
})
