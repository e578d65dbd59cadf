import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { finish } from '../../../runtime/verdicts.ts'
import { protocol } from './protocol.ts'
import { lose, pair, playPair, send } from './testing/pair.ts'

const three = [send(0, 'm1'), send(20, 'm2'), send(40, 'm3')]
const plain = { rulesOff: ['numbers'], workload: three }
const numbered = { workload: three }
const acknowledged = { knobs: { acks: true, early: 'wait' } as const, workload: three }

describe('plain: what is lost leaves no trace', () => {
  test('the middle one is lost, and nobody says anything', () => {
    const run = playPair({ ...plain, script: [lose(2)] })
    expect(run.effects()).toEqual(['m1', 'm3'])
    expect(run.arrivals('n1')).toEqual(['data@10', 'data@50'])
    expect(run.notes('gapSeen', 'heldBack', 'resent')).toEqual([])
  })

  test('the sender is told nothing, lost or not', () => {
    expect(playPair(plain).outcomes()).toEqual(['unknown@0', 'unknown@0', 'unknown@0'])
    expect(playPair({ ...plain, script: [lose(2)] }).outcomes()).toEqual(playPair(plain).outcomes())
  })
})

describe('numbered: a gap shows once something comes after it', () => {
  test('when m3 comes, not before', () => {
    const run = playPair({ ...numbered, script: [lose(2)] })
    expect(run.effects()).toEqual(['m1', 'm3'])
    expect(run.notes('gapSeen')).toEqual(['gapSeen n1@50'])
    expect([run.server(49).disk.streams['c1']?.missing, run.server(50).disk.streams['c1']?.missing]).toEqual([[], [2]])
  })

  test('the loss of the last one shows nowhere, ever', () => {
    const run = playPair({ ...numbered, script: [lose(3)] })
    expect(run.effects()).toEqual(['m1', 'm2'])
    expect(run.notes('gapSeen')).toEqual([])
  })

  test('lost or late: what comes late fills the gap', () => {
    const script: Intervention[] = [{ atMs: 0, do: 'hold', from: 'c1', to: 'n1', nth: 2, forMs: 100 }]
    const run = playPair({ ...numbered, script })
    expect(run.effects()).toEqual(['m1', 'm3', 'm2'])
    expect(run.notes('gapSeen', 'gapFilled')).toEqual(['gapSeen n1@50', 'gapFilled n1@130'])
    expect(run.server().disk.streams['c1']).toEqual({ highest: 3, missing: [], held: [] })
  })

  test('what comes twice is shown once', () => {
    const run = playPair({
      ...numbered,
      script: [{ atMs: 0, do: 'duplicate', from: 'c1', to: 'n1', nth: 2 }],
    })
    expect(run.effects()).toEqual(['m1', 'm2', 'm3'])
    expect(run.notes('repetition')).toHaveLength(1)
  })

  test('two senders are numbered apart', () => {
    const workload = [...three, send(45, 'b1', { client: 'c2' }), send(50, 'b2', { client: 'c2' })]
    const run = playPair({ clients: 2, workload, script: [lose(2)] })
    expect(run.effects()).toEqual(['m1', 'm3', 'b1', 'b2'])
    expect(run.notes('gapSeen')).toHaveLength(1)
  })
})

describe('acknowledged: the sender repeats what is missing', () => {
  test('m2 is sent again after 100 ms, m3 waits for it: shown at 130 ms', () => {
    const run = playPair({ ...acknowledged, script: [lose(2)] })
    expect([run.effects(129), run.effects(130)]).toEqual([['m1'], ['m1', 'm2', 'm3']])
    expect(run.notes('heldBack', 'resent', 'gapFilled')).toEqual([
      'heldBack n1@50',
      'resent c1@120',
      'gapFilled n1@130',
    ])
  })

  test('four messages and three acknowledgements', () => {
    const { measures } = finish(pair({ ...acknowledged, script: [lose(2)] }), protocol)
    expect(measures).toMatchObject({ delivered: 3, messages: 7, lastDeliveredAtMs: 130 })
    expect(finish(pair({ ...plain, script: [lose(2)] }), protocol).measures).toMatchObject({
      delivered: 2,
      messages: 3,
      lastDeliveredAtMs: 50,
    })
  })

  test('the sender learns of each, as late as the acknowledgement comes', () => {
    const run = playPair({ ...acknowledged, script: [lose(2)] })
    expect(run.outcomes()).toEqual(['unknown@0 +ok@20', 'unknown@0 +ok@120', 'unknown@0 +ok@20'])
  })

  test('the last one is repeated too', () => {
    expect(playPair({ ...acknowledged, script: [lose(3)] }).effects()).toEqual(['m1', 'm2', 'm3'])
  })

  test('a lost acknowledgement costs a repetition that is not shown', () => {
    const run = playPair({ ...acknowledged, script: [lose(1, true)] })
    expect(run.effects()).toEqual(['m1', 'm2', 'm3'])
    expect(run.notes('repetition')).toEqual(['repetition n1@110'])
  })

  test('what was acknowledged outlives a crash of either, shown or not', () => {
    const script: Intervention[] = [
      lose(2),
      { atMs: 70, do: 'crash', node: 'n1' },
      { atMs: 75, do: 'restart', node: 'n1' },
      { atMs: 80, do: 'crash', node: 'c1' },
      { atMs: 90, do: 'restart', node: 'c1' },
    ]
    expect(playPair({ ...acknowledged, script }).effects()).toEqual(['m1', 'm2', 'm3'])
  })

  test('if nothing is lost more than k times and the run lasts that many timeouts, all come, once and in order', () => {
    const lost = fc.array(fc.tuple(fc.integer({ min: 1, max: 8 }), fc.boolean()), { maxLength: 10 })
    fc.assert(
      fc.property(lost, (losses) => {
        const script = losses.map(([nth, back]) => lose(nth, back))
        expect(playPair({ ...acknowledged, script, endMs: 3000 }).effects()).toEqual(['m1', 'm2', 'm3'])
      }),
      { numRuns: 60 },
    )
  })

  // A message is there once one of five copies has arrived: (1 − 0.3⁵)³ = 0.993, (1 − 0.9⁵)³ = 0.069.
  test('at 30 % loss all three are there within five sends each in 99.3 % of runs, at 90 % in 7 %', () => {
    const share = (lossPct: number): number => {
      const seeds = Array.from({ length: 400 }, (_, i) => i + 1)
      const complete = seeds.filter((seed) => {
        const network = { clientDelayMs: [10, 10] as [number, number], lossPct }
        const run = playPair({ ...acknowledged, network, seed, endMs: 530 })
        return run.effects().length === 3
      })
      return complete.length / seeds.length
    }
    expect(share(30)).toBeGreaterThan(0.98)
    const rare = share(90)
    expect(rare).toBeGreaterThan(0.03)
    expect(rare).toBeLessThan(0.11)
  })
})
