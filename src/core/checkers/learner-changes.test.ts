import { describe, expect, test } from 'vitest'
import type { Intervention } from '../engine/interventions.ts'
import { effortOf, meddlingOf, nameOf, settingAtStart } from './learner-changes.ts'

const crash = { atMs: 200, do: 'crash', node: 'n1' } as const
const ask = { atMs: 300, do: 'op', client: 'c1', op: 'read' } as const
const told = { script: [crash, ask], knobs: { ack: 'async' }, rulesOff: ['no-op'], endMs: 2000 }
const effort = (script: readonly Intervention[], more: object = {}) => effortOf({ ...told, ...more, script }, told)
const meddling = (...script: readonly Intervention[]) =>
  meddlingOf({ ...told, script }, told).map(({ how, isFar, line }) => [isFar ? `${how} far` : how, nameOf(line)])

describe('what a run has beyond the scenario', () => {
  test('as it is told: nothing', () => {
    expect(effort([crash])).toEqual({ faults: 0, kinds: [], faultsLess: 0, settings: 0 })
  })

  test('a fault that is moved, hits another node or is taken away adds none', () => {
    expect(effort([{ ...crash, atMs: 5 }]).faults).toBe(0)
    expect(effort([{ ...crash, node: 'n2' }]).faults).toBe(0)
    expect(effort([]).faults).toBe(0)
  })

  test('every other fault counts; what mends, what clients ask and what ends a fault does not', () => {
    expect(effort([crash, { ...crash, node: 'n2' }, { atMs: 5, do: 'pause', node: 'n3' }]).faults).toBe(2)
    expect(
      effort([
        crash,
        { atMs: 5, do: 'heal' },
        { atMs: 5, do: 'restart', node: 'n1' },
        { atMs: 5, do: 'op', client: 'c1', op: 'read' },
        { atMs: 5, do: 'lossy', from: 'n1', to: 'n2', pct: 0 },
        { atMs: 5, do: 'slow', node: 'n1', delayMs: 0 },
        { atMs: 5, do: 'diskFull', node: 'n1', on: false },
        { atMs: 5, do: 'bandwidth', from: 'n1', to: 'n2', kbps: null },
      ]).faults,
    ).toBe(0)
  })

  test('a knob or a rule counts once, set from the start or on the way', () => {
    expect(effort([crash], { knobs: { ack: 'sync' } }).settings).toBe(1)
    expect(effort([crash], { rulesOff: [] }).settings).toBe(1)
    expect(
      effort([crash, { atMs: 5, do: 'set', knob: 'ack', value: 'sync' }], {
        knobs: { ack: 'majority' },
        rulesOff: ['no-op', 'majority-to-commit'],
      }).settings,
    ).toBe(2)
  })
})

describe('what was done to the story itself', () => {
  test('nothing by adding a fault, nor by ending it', () => {
    const own = { atMs: 50, do: 'pause', node: 'n2' } as const
    expect(meddling(crash, ask, own, { atMs: 90, do: 'resume', node: 'n2' })).toEqual([])
    const cut = { atMs: 50, do: 'cut', from: 'n2', to: 'n3' } as const
    expect(meddling(crash, ask, cut, { atMs: 90, do: 'heal' })).toEqual([])
  })

  test.each<[string, readonly Intervention[], readonly string[]]>([
    ['it comes a little later', [{ ...crash, atMs: 230 }, ask], ['moved', 'crash']],
    ['it comes much later', [{ ...crash, atMs: 900 }, ask], ['moved far', 'crash']],
    ['it hits another server', [{ ...crash, node: 'n2' }, ask], ['altered', 'crash']],
    ['it hits another server much later', [{ ...crash, node: 'n2', atMs: 900 }, ask], ['changed', 'crash']],
    ['it does not come', [ask], ['changed', 'crash']],
    ['it is mended', [crash, ask, { atMs: 400, do: 'restart', node: 'n1' }], ['changed', 'restart']],
    ['somebody asks once more', [crash, ask, { ...ask, atMs: 5 }], ['changed', 'read']],
    ['somebody asks much sooner', [crash, { ...ask, atMs: 5 }], ['moved far', 'read']],
  ])('a fault or a request of the story: %s', (_, script, found) => {
    expect(meddling(...script)).toEqual([found])
  })
})

test('a setting is from the start where it is turned before anything happens', () => {
  const on = { atMs: 5, do: 'set', rule: 'no-op', on: true } as const
  expect(settingAtStart(told, told, 'no-op')).toBe(false)
  expect(settingAtStart({ ...told, script: [on, ...told.script] }, told, 'no-op')).toBe(true)
  expect(settingAtStart({ ...told, script: [...told.script, { ...on, atMs: 900 }] }, told, 'no-op')).toBe(false)
  expect(settingAtStart(told, told, 'ack')).toBe('async')
  expect(settingAtStart({ ...told, rulesOff: [] }, told, 'no-op')).toBe(true)
  expect(settingAtStart({ ...told, knobs: {} }, told, 'ack')).toBeUndefined()
})
