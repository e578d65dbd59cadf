import { describe, expect, test } from 'vitest'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { finish } from '../../../runtime/verdicts.ts'
import { fire, split } from '../testing/script.ts'
import { protocol } from './protocol.ts'
import { crash, playSwarm, swarm } from './testing/swarm.ts'

describe('an order is a lease', () => {
  test('six drones act from the first order on, until the last one is 2 s old', () => {
    const run = playSwarm({ script: crash(5100, 'n1') })
    expect([9.999, 10, 5100, 7009.999, 7010, 12_000].map((ms) => run.active(ms))).toEqual([0, 6, 6, 6, 0, 0])
    expect(run.notes('stops')).toHaveLength(6)
  })

  test.each([10, 40, 90])('one way takes %d ms: the last drone stops that much and 2 s after the last order', (d) => {
    const { measures } = finish(swarm({ network: { delayMs: [d, d] }, script: crash(5300, 'n1') }), protocol)
    expect(measures['activeUntilMs']).toBe(5000 + d + 2000)
  })

  test('it is counted on the drone’s own clock: one that is slow by a tenth acts 2.22 s', () => {
    const script: Intervention[] = [
      { atMs: 1, do: 'drift', node: 'n2', driftPpm: -100_000 },
      { atMs: 2, do: 'skew', node: 'n3', offsetMs: 5000 },
      ...crash(5100, 'n1'),
    ]
    const run = playSwarm({ script })
    expect(
      run
        .events('note')
        .filter(({ note }) => note === 'stops')
        .map(({ node }) => node)
        .at(-1),
    ).toBe('n2')
    expect([7011, 7200, 7240].map((ms) => run.active(ms))).toEqual([1, 1, 0])
  })

  test('an order that comes twice, or after a newer one, counts once', () => {
    const script: Intervention[] = [
      { atMs: 4900, do: 'hold', from: 'n1', to: 'n2', type: 'order', nth: 1, forMs: 1000 },
      { atMs: 4900, do: 'duplicate', from: 'n1', to: 'n3', type: 'order', nth: 1 },
      ...crash(5600, 'n1'),
    ]
    const run = playSwarm({ script })
    expect(run.member('n2', 6200).order).toMatchObject({ round: 12, heardAt: 5_510_000 })
    expect([7509, 7511].map((ms) => run.active(ms))).toEqual([6, 0])
  })

  test('idle drones ask for orders, and whoever is back in command answers at once', () => {
    const run = playSwarm({ script: crash(5100, 'n1', 8200) })
    expect(run.active(8199)).toBe(0)
    expect(run.active(8210)).toBe(6)
    const held = playSwarm({ knobs: { orderEveryMs: 10_000 } })
    expect(held.active(2011)).toBe(0)
    // Each has asked once, after 600 to 1,200 ms.
    expect(held.active(3231)).toBe(6)
  })

  test('whoever sleeps does not act: it wakes up with an order that is too old, and stops', () => {
    const script: Intervention[] = [
      { atMs: 5100, do: 'pause', node: 'n2' },
      { atMs: 5200, do: 'crash', node: 'n1' },
      { atMs: 9100, do: 'resume', node: 'n2' },
    ]
    const { verdicts, measures } = finish(swarm({ script }), protocol)
    expect(verdicts.map(({ holds }) => holds)).toEqual([true, true, true])
    expect(measures['idleHealthyDrones']).toBe(6)
  })
})

test('without orders each may carry on by itself, until there are orders again', () => {
  const run = playSwarm({ knobs: { withoutOrders: 'carry on' }, script: crash(5100, 'n1', 9100) })
  expect(run.labels(7010).slice(1)).toEqual(Array(6).fill('ALONE'))
  expect(run.labels(9111)).toEqual(['LEADS T1', ...Array<string>(6).fill('ACTS')])
})

test('who could not store that there is a newer term has not obeyed in it', () => {
  const script: Intervention[] = [
    split(5200, 'n1', 'n2 n3 n4 n5 n6 n7'),
    { atMs: 5200, do: 'diskFull', node: 'n7', on: true },
    { atMs: 5200, do: 'cut', from: 'n2', to: 'n7', type: 'candidacy' },
    fire(5250, 'n2', 'silence'),
    split(5400, 'n1 n7', 'n2 n3 n4 n5 n6'),
    { atMs: 5400, do: 'diskFull', node: 'n7', on: false },
    { atMs: 5410, do: 'restart', node: 'n7' },
  ]
  const change = { knobs: { withoutOrders: 'elect' }, script, endMs: 6000 } as const
  const run = playSwarm(change)
  expect(run.notes('outOfDisk')).toEqual(['outOfDisk n7@5280'])
  expect(run.labels()).toEqual(['LEADS T1', 'LEADS T2', ...Array<string>(5).fill('ACTS')])
  expect(finish(swarm(change), protocol).verdicts.map(({ holds }) => holds)).toEqual([true, true, true])
})
