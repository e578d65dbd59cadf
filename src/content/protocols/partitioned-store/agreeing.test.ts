import { describe, expect, test } from 'vitest'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { cut, split } from '../testing/script.ts'
import { playStores } from './testing/stores.ts'

/** Who is left, and who may go on. Everybody has all the data, so that only the rule decides. */

const hosts = (count: number): readonly string[] => Array.from({ length: count }, (_, i) => `n${i + 1}`)

const after = (
  count: number,
  script: readonly Intervention[],
  { rulesOff = [], endMs = 1500 }: { readonly rulesOff?: readonly string[]; readonly endMs?: number } = {},
) =>
  playStores({
    nodes: count,
    knobs: { kSafety: count - 1, heartbeatMs: 100, timeoutMs: 250 },
    script: [...script],
    rulesOff: [...rulesOff],
    endMs,
  })

/** All ways to put them into groups. */
function splitsOf([first, ...others]: readonly string[]): readonly (readonly (readonly string[])[])[] {
  if (first === undefined) return [[]]
  return splitsOf(others).flatMap((sides) => [
    [[first], ...sides],
    ...sides.map((_, i) => sides.map((side, k) => (k === i ? [first, ...side] : side))),
  ])
}

/** Of these groups the one that VoltDB’s rule lets go on. */
const heir = (count: number, sides: readonly (readonly string[])[]) =>
  sides.find((side) => 2 * side.length > count || (2 * side.length === count && side.includes('n1')))

describe('however the network falls apart', () => {
  test.each([2, 3, 4, 5, 6])(
    'of %i hosts at most one side goes on, and none that need not stop does',
    (count) => {
      const splits = splitsOf(hosts(count)).filter((sides) => sides.length > 1)
      for (const groups of splits) {
        const sides = groups.map((side) => [...side])
        const states = after(count, [{ atMs: 105, do: 'partition', sides }], { endMs: 700 }).states()
        const goesOn = heir(count, groups) ?? []
        const expected = hosts(count).map((host) => (goesOn.includes(host) ? `serving ${goesOn.length}` : 'stopped'))
        expect([groups, states]).toEqual([groups, expected])
      }
    },
    60_000,
  )

  test('with detection off every side does', () => {
    const sides = [['n1'], ['n2', 'n3'], ['n4']]
    const run = after(4, [{ atMs: 305, do: 'partition', sides }], {
      rulesOff: ['partition-detection'],
    })
    expect(run.states()).toEqual(['serving 1', 'serving 2', 'serving 2', 'serving 1'])
  })
})

describe('a host that crashes looks just like one that is cut off', () => {
  test.each([
    [2, 'n1', ['down', 'stopped']],
    [2, 'n2', ['serving 1', 'down']],
    [3, 'n1', ['down', 'serving 2', 'serving 2']],
    [3, 'n2', ['serving 2', 'down', 'serving 2']],
    [3, 'n3', ['serving 2', 'serving 2', 'down']],
  ])('of %i hosts, %s dies', (count, node, states) => {
    expect(after(count, [{ atMs: 305, do: 'crash', node }]).states()).toEqual(states)
  })

  test('one after the other may die of five, as long as each time most are left', () => {
    const script = ['n1', 'n2', 'n3'].map((node, i): Intervention => ({
      atMs: 305 + 350 * i,
      do: 'crash',
      node,
    }))
    expect(after(5, script).states()).toEqual(['down', 'down', 'down', 'serving 2', 'serving 2'])
  })
})

test('a cut that is shorter than the failure timer changes nothing', () => {
  const run = after(2, [split(305, 'n1', 'n2'), { atMs: 355, do: 'heal' }])
  expect([run.states(), run.notes()]).toEqual([['serving 2', 'serving 2'], []])
})

test('two that do not hear each other, and a third that hears both: one of them goes', () => {
  const run = after(3, [cut(305, 'n2', 'n3')])
  expect(run.states().filter((state) => state === 'serving 2')).toHaveLength(2)
})

describe('who comes back', () => {
  const twoAgain: readonly Intervention[] = [
    { atMs: 305, do: 'crash', node: 'n2' },
    { atMs: 805, do: 'restart', node: 'n2' },
  ]

  test('is taken in under a new id, the highest', () => {
    const run = after(3, [...twoAgain])
    expect(run.states()).toEqual(['serving 3', 'serving 3', 'serving 3'])
    const [first, second, third = ''] = run.host('n1').cluster.hosts
    expect([first, second, third.startsWith('n2#')]).toEqual(['n1#0', 'n3#0', true])
  })

  test('at once: its earlier life must be missed first', () => {
    const run = after(3, [
      { atMs: 305, do: 'crash', node: 'n2' },
      { atMs: 306, do: 'restart', node: 'n2' },
    ])
    expect(run.states(450)).toEqual(['serving 3', 'joining', 'serving 3'])
    expect(run.states()).toEqual(['serving 3', 'serving 3', 'serving 3'])
  })

  test('even where an invitation takes longer than the next heartbeat', () => {
    const run = playStores({
      knobs: { heartbeatMs: 50, timeoutMs: 400 },
      network: { delayMs: [80, 80] },
      script: [
        { atMs: 305, do: 'crash', node: 'n2' },
        { atMs: 1505, do: 'restart', node: 'n2' },
      ],
    })
    expect(run.states()).toEqual(['serving 2', 'serving 2'])
  })

  test('and goes again before all have agreed: the others go on without it', () => {
    for (const atMs of [810, 816, 821, 826, 831, 836, 841, 846]) {
      const run = after(3, [...twoAgain, { atMs, do: 'crash', node: 'n2' }])
      expect([atMs, run.states()]).toEqual([atMs, ['serving 2', 'down', 'serving 2']])
    }
  })
})
