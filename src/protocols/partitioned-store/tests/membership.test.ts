import { describe, expect, test } from 'vitest'
import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { crashAt, crashAndRestart, cutLinkAt, partitionNetworkAt } from '#testing/protocols/intervention-builders.ts'
import { runVoltTestScenario } from './harness.ts'

// Every host has all partitions, so only partition detection decides which hosts continue.

const hostIds = (count: number): readonly string[] => Array.from({ length: count }, (_, i) => `n${i + 1}`)

const runWith = (nodes: number, script: readonly Intervention[], overrides: Partial<Scenario> = {}) => {
  const knobs = { kSafety: nodes - 1, heartbeatMs: 100, timeoutMs: 250 }
  return runVoltTestScenario({ nodes, knobs, script, endMs: 1500, ...overrides })
}

/** Returns every way to split the hosts into groups. */
function allSplits([first, ...others]: readonly string[]): readonly (readonly (readonly string[])[])[] {
  if (first === undefined) return [[]]
  return allSplits(others).flatMap((sides) => [
    [[first], ...sides],
    ...sides.map((_, i) => sides.map((side, k) => (k === i ? [first, ...side] : side))),
  ])
}

/** Returns the side that VoltDB's partition detection allows to continue, if any. */
const findSurvivingSide = (count: number, sides: readonly (readonly string[])[]) =>
  sides.find((side) => 2 * side.length > count || (2 * side.length === count && side.includes('n1')))

describe('network partitions', () => {
  test.each([2, 3, 4, 5, 6])(
    'in every split of %i hosts, only the side that passes detection keeps serving',
    { tags: 'slow' },
    (count) => {
      const splits = allSplits(hostIds(count)).filter((sides) => sides.length > 1)
      for (const groups of splits) {
        const sides = groups.map((side) => [...side])
        const states = runWith(count, [{ atMs: 105, do: 'partition', sides }], { endMs: 700 }).states()
        const survivors = findSurvivingSide(count, groups) ?? []
        const expected = hostIds(count).map((host) =>
          survivors.includes(host) ? `serving ${survivors.length}` : 'stopped',
        )
        expect([groups, states]).toEqual([groups, expected])
      }
    },
  )

  test('every side keeps serving without partition detection', () => {
    const run = runWith(4, [partitionNetworkAt(305, 'n1', 'n2 n3', 'n4')], { rulesOff: ['partition-detection'] })
    expect(run.states()).toEqual(['serving 1', 'serving 2', 'serving 2', 'serving 1'])
  })
})

describe('a crash is handled like a network partition', () => {
  test.each([
    [2, 'n1', ['down', 'stopped']],
    [2, 'n2', ['serving 1', 'down']],
    [3, 'n1', ['down', 'serving 2', 'serving 2']],
    [3, 'n2', ['serving 2', 'down', 'serving 2']],
    [3, 'n3', ['serving 2', 'serving 2', 'down']],
  ])('with %i hosts, %s crashes', (count, node, states) => {
    expect(runWith(count, [{ atMs: 305, do: 'crash', node }]).states()).toEqual(states)
  })

  test('three of five hosts may crash in turn, since a majority remains each time', () => {
    const script = ['n1', 'n2', 'n3'].map((node, i) => crashAt(305 + 350 * i, node))
    expect(runWith(5, script).states()).toEqual(['down', 'down', 'down', 'serving 2', 'serving 2'])
  })
})

test('a partition shorter than the failure timeout has no effect', () => {
  const run = runWith(2, [partitionNetworkAt(305, 'n1', 'n2'), { atMs: 355, do: 'heal' }])
  expect([run.states(), run.notes()]).toEqual([['serving 2', 'serving 2'], []])
})

test('a cut link between two of three hosts removes one host', () => {
  const run = runWith(3, [cutLinkAt(305, 'n2', 'n3')])
  expect(run.states().filter((state) => state === 'serving 2')).toHaveLength(2)
})

describe('a restarted host', () => {
  const restartN2 = crashAndRestart(305, 'n2', 805)

  test('rejoins under a new, highest id', () => {
    const run = runWith(3, [...restartN2])
    expect(run.states()).toEqual(['serving 3', 'serving 3', 'serving 3'])
    const [first, second, third = ''] = run.server('n1').cluster.hosts
    expect([first, second, third.startsWith('n2#')]).toEqual(['n1#0', 'n3#0', true])
  })

  test('rejoins only after its previous incarnation has timed out', () => {
    const run = runWith(3, crashAndRestart(305, 'n2', 306))
    expect(run.states(450)).toEqual(['serving 3', 'joining', 'serving 3'])
    expect(run.states()).toEqual(['serving 3', 'serving 3', 'serving 3'])
  })

  test('rejoins even if the invitation takes longer than a heartbeat interval', () => {
    const run = runVoltTestScenario({
      knobs: { heartbeatMs: 50, timeoutMs: 400 },
      network: { delayMs: [80, 80] },
      script: crashAndRestart(305, 'n2', 1505),
    })
    expect(run.states()).toEqual(['serving 2', 'serving 2'])
  })

  test('is left out if it crashes again before the membership is agreed', () => {
    for (const atMs of [810, 816, 821, 826, 831, 836, 841, 846]) {
      const run = runWith(3, [...restartN2, { atMs, do: 'crash', node: 'n2' }])
      expect([atMs, run.states()]).toEqual([atMs, ['serving 2', 'down', 'serving 2']])
    }
  })
})
