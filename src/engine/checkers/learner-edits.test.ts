import { describe, expect, test } from 'vitest'
import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import {
  countLearnerEdits,
  getNonFaultScriptEdits,
  getInterventionName,
  getSettingAtRunStart,
} from './learner-edits.ts'

const crash = { atMs: 200, do: 'crash', node: 'n1' } as const
const request = { atMs: 300, do: 'op', client: 'c1', op: 'read' } as const
const authored = { script: [crash, request], knobs: { ack: 'async' }, rulesOff: ['no-op'], endMs: 2000 }
const changesFor = (script: readonly Intervention[], overrides: object = {}) =>
  countLearnerEdits({ ...authored, ...overrides, script }, authored)
const deviationsFor = (...script: readonly Intervention[]) =>
  getNonFaultScriptEdits({ ...authored, script }, authored).map(({ editKind, isFar, intervention }) => [
    isFar ? `${editKind} far` : editKind,
    getInterventionName(intervention),
  ])

describe('countLearnerEdits', () => {
  test('counts nothing for the authored scenario', () => {
    expect(changesFor([crash])).toEqual({ faults: 0, kinds: [], faultsRemoved: 0, settings: 0 })
  })

  test('does not count a moved, retargeted or removed fault as added', () => {
    expect(changesFor([{ ...crash, atMs: 5 }]).faults).toBe(0)
    expect(changesFor([{ ...crash, node: 'n2' }]).faults).toBe(0)
    expect(changesFor([]).faults).toBe(0)
  })

  test('counts added faults, but not repairs or client requests', () => {
    expect(changesFor([crash, { ...crash, node: 'n2' }, { atMs: 5, do: 'pause', node: 'n3' }]).faults).toBe(2)
    expect(
      changesFor([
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

  test('counts a knob or rule once, whether it is set at the start or later', () => {
    expect(changesFor([crash], { knobs: { ack: 'sync' } }).settings).toBe(1)
    expect(changesFor([crash], { rulesOff: [] }).settings).toBe(1)
    expect(
      changesFor([crash, { atMs: 5, do: 'set', knob: 'ack', value: 'sync' }], {
        knobs: { ack: 'majority' },
        rulesOff: ['no-op', 'majority-to-commit'],
      }).settings,
    ).toBe(2)
  })
})

describe('getNonFaultScriptEdits', () => {
  test('ignores adding a fault and ending it', () => {
    const pause = { atMs: 50, do: 'pause', node: 'n2' } as const
    expect(deviationsFor(crash, request, pause, { atMs: 90, do: 'resume', node: 'n2' })).toEqual([])
    const cut = { atMs: 50, do: 'cut', from: 'n2', to: 'n3' } as const
    expect(deviationsFor(crash, request, cut, { atMs: 90, do: 'heal' })).toEqual([])
  })

  test.each<[string, readonly Intervention[], readonly string[]]>([
    ['a fault moved slightly', [{ ...crash, atMs: 230 }, request], ['moved', 'crash']],
    ['a fault moved far', [{ ...crash, atMs: 900 }, request], ['moved far', 'crash']],
    ['a retargeted fault', [{ ...crash, node: 'n2' }, request], ['altered', 'crash']],
    ['a fault retargeted and moved far', [{ ...crash, node: 'n2', atMs: 900 }, request], ['changed', 'crash']],
    ['a removed fault', [request], ['changed', 'crash']],
    [
      'a repair of an authored fault',
      [crash, request, { atMs: 400, do: 'restart', node: 'n1' }],
      ['changed', 'restart'],
    ],
    ['an added request', [crash, request, { ...request, atMs: 5 }], ['changed', 'read']],
    ['a request moved far', [crash, { ...request, atMs: 5 }], ['moved far', 'read']],
  ])('classifies %s', (_, script, expected) => {
    expect(deviationsFor(...script)).toEqual([expected])
  })
})

test('getInitialSetting includes a setting that is changed before any other intervention', () => {
  const on = { atMs: 5, do: 'set', rule: 'no-op', on: true } as const
  const settingWith = (changes: object, name: string) =>
    getSettingAtRunStart({ ...authored, ...changes }, authored, name)
  expect(settingWith({}, 'no-op')).toBe(false)
  expect(settingWith({ script: [on, ...authored.script] }, 'no-op')).toBe(true)
  expect(settingWith({ script: [...authored.script, { ...on, atMs: 900 }] }, 'no-op')).toBe(false)
  expect(settingWith({}, 'ack')).toBe('async')
  expect(settingWith({ rulesOff: [] }, 'no-op')).toBe(true)
  expect(settingWith({ knobs: {} }, 'ack')).toBeUndefined()
})

test.each([
  ['before the original fault', 10, 20, []],
  ['after the original fault has ended', 300, 400, []],
  ['unless it also ends the original fault', 10, 150, ['restart']],
])('a learner may repair their own fault on the same server, %s', (_, crashMs, restartMs, edits) => {
  const outage = (fromMs: number, toMs: number) =>
    [
      { atMs: fromMs, do: 'crash', node: 'n1' },
      { atMs: toMs, do: 'restart', node: 'n1' },
    ] as const
  const original = { script: outage(100, 200), endMs: 1000 }
  const script = [...original.script, ...outage(crashMs, restartMs)]

  expect(getNonFaultScriptEdits({ script }, original).map(({ intervention }) => intervention.do)).toEqual(edits)
})
