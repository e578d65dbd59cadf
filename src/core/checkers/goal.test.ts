import { describe, expect, test } from 'vitest'
import type { Intervention } from '../engine/interventions.ts'
import type { GoalSpec } from '../engine/scenario.ts'
import { attemptOf, excessOf } from './goal.ts'

const crash = { atMs: 200, do: 'crash', node: 'n1' } as const
const told = { script: [crash], knobs: { ack: 'async' }, rulesOff: ['no-op'], endMs: 2000 }
const breaks: GoalSpec = { expect: [{ check: 'acked-writes-survive', holds: false }], faultsMax: 2 }
const keeps: GoalSpec = { expect: [{ check: 'acked-writes-survive', holds: true }] }
const losesOne: GoalSpec = { expect: [{ measure: 'ackedLost', min: 1, max: 1 }] }

const verdict = (check: string, holds: boolean | null) => ({ check, title: '', holds, why: '', evidence: {} })
const result = (holds: boolean | null, ackedLost = 0) => ({
  verdicts: [verdict('acked-writes-survive', holds)],
  measures: { ackedLost },
})

interface Way {
  readonly script?: readonly Intervention[]
  readonly result?: ReturnType<typeof result>
  readonly isOver?: boolean
}

const attempt = (goal: GoalSpec, { script = told.script, result: came = result(false), isOver = true }: Way = {}) =>
  attemptOf(goal, { run: { ...told, script }, result: came, measureBy: () => 7, isOver }, told, () => [])

describe('an attempt', () => {
  test('is open until the end, where what was measured counts', () => {
    expect(attempt(losesOne, { result: result(false, 1), isOver: false }).state).toBe('open')
    expect(attempt(losesOne, { result: result(false, 1) }).state).toBe('reached')
    expect(attempt(losesOne, { result: result(false, 2) })).toMatchObject({
      state: 'missed',
      unmet: [{ is: 'expected', wanted: losesOne.expect[0] }],
    })
  })

  test('is decided as soon as a promise is broken, for it stays broken', () => {
    const soon = (holds: boolean | null) => ({ result: result(holds), isOver: false })
    expect(attempt(breaks, soon(null)).state).toBe('open')
    expect(attempt(breaks, soon(false)).state).toBe('reached')
    expect(attempt(keeps, soon(true)).state).toBe('open')
    expect(attempt(keeps, soon(false)).state).toBe('missed')
  })

  test('counts for nothing where nodes that are to stay apart have changed sides, or were parted only after the request', () => {
    const cut = (atMs: number, ...sides: string[][]) => ({ atMs, do: 'partition', sides }) as const
    const story = {
      script: [cut(100, ['n1', 'c1'], ['n2', 'c2'])],
      workload: [{ atMs: 120, op: 'write' }],
      endMs: 2000,
    }
    const goal: GoalSpec = { ...keeps, keepsApart: ['n1', 'n2'], may: { alter: ['partition'] } }
    const excessWith = (line: Intervention) => excessOf({ script: [line] }, story, goal)
    expect(excessWith(cut(110, ['n2'], ['n1', 'c1', 'c2']))).toEqual([])
    expect(excessWith(cut(130, ['n1', 'c1'], ['n2', 'c2']))).toEqual([{ is: 'notApart' }])
    expect(excessWith(cut(100, ['n1', 'n2', 'c1'], ['c2']))).toEqual([{ is: 'notApart' }])
  })

  test('counts for nothing with more faults or settings than the goal allows', () => {
    const more = (count: number) => Array.from({ length: count }, (_, i) => ({ ...crash, atMs: 300 + i }))
    expect(attempt(breaks, { script: [crash, ...more(2)] }).state).toBe('reached')
    expect(attempt(breaks, { script: [crash, ...more(3)] })).toMatchObject({
      state: 'tooMuch',
      excess: [{ is: 'faults', count: 3, max: 2 }],
    })
    const set = { atMs: 5, do: 'set', knob: 'ack', value: 'sync' } as const
    expect(attempt(breaks, { script: [set, crash] }).state).toBe('tooMuch')
  })

  test('must keep a setting that the goal prescribes: to switch it back later is no way', () => {
    const set = (atMs: number, on: boolean) => ({ atMs, do: 'set', rule: 'no-op', on }) as const
    const goal = { ...breaks, settings: { 'no-op': true } }
    expect(attempt(goal, { script: [set(5, true), crash] }).state).toBe('reached')
    expect(attempt(goal, { script: [set(5, true), crash, set(900, false)] }).state).toBe('missed')
  })

  test('counts for nothing without a fault of the scenario, where the goal needs it', () => {
    expect(attempt(breaks, { script: [] }).state).toBe('reached')
    expect(attempt({ ...breaks, keepsFaults: true }, { script: [] }).state).toBe('tooMuch')
  })

  test('counts for nothing with another kind of fault than the goal names', () => {
    const script = [
      { ...crash, atMs: 5 },
      { atMs: 5, do: 'drop', from: 'c1', to: 'n1' },
    ] as const
    expect(attempt({ ...breaks, faultKinds: ['drop'] }, { script }).state).toBe('reached')
    expect(attempt({ ...breaks, faultKinds: ['hold'] }, { script }).state).toBe('tooMuch')
  })

  test('leaves the story as it is, save for what the goal lets one change or ask', () => {
    const moved = [{ ...crash, atMs: 900 }]
    const read = { atMs: 5, do: 'op', client: 'c1', op: 'read' } as const
    const strict: GoalSpec = { ...breaks, may: {} }
    expect(attempt(strict, { script: moved })).toMatchObject({
      state: 'tooMuch',
      excess: [{ is: 'meddling', kind: 'crash' }],
    })
    for (const may of [{ change: ['crash'] }, { move: ['crash'] }] as const)
      expect(attempt({ ...breaks, may }, { script: moved }).state).toBe('reached')
    const alter = { ...breaks, may: { alter: ['crash'] } } as const
    expect(attempt(alter, { script: moved }).excess).toEqual([{ is: 'meddling', kind: 'crash', only: 'altered' }])
    expect(attempt(alter, { script: [{ ...crash, node: 'n2' }] }).state).toBe('reached')
    expect(attempt(strict, { script: [read, crash] })).toMatchObject({
      state: 'tooMuch',
      excess: [{ is: 'asked', op: 'read' }],
    })
    expect(attempt({ ...breaks, may: { ask: ['read'] } }, { script: [read, crash] }).state).toBe('reached')
  })

  test('is measured by what one client got, where the goal is about one', () => {
    const goal: GoalSpec = { expect: [{ measure: 'ok', by: 'c1', min: 7, max: 7 }] }
    expect(attempt(goal).state).toBe('reached')
  })

  test('turns the settings that the goal names, from the start, and no other', () => {
    const on = (atMs: number) => ({ atMs, do: 'set', rule: 'no-op', on: true }) as const
    const goal: GoalSpec = { ...breaks, settings: { 'no-op': true } }
    expect(attempt(goal, { script: [on(5), crash] }).state).toBe('reached')
    expect(attempt(goal, { script: [crash, on(900)] })).toMatchObject({
      state: 'missed',
      unmet: [{ is: 'setting', name: 'no-op', value: true }],
    })
    const other = { atMs: 5, do: 'set', knob: 'ack', value: 'sync' } as const
    expect(attempt({ ...breaks, settings: { 'no-op': null } }, { script: [other, crash] })).toMatchObject({
      state: 'tooMuch',
      excess: [{ is: 'set', name: 'ack' }],
    })
  })

  test('breaks no other promise that the story keeps', () => {
    const came = result(false, 1)
    const run = {
      run: told,
      result: { ...came, verdicts: [...came.verdicts, verdict('one-leader', false)] },
      measureBy: () => null,
      isOver: true,
    }
    const strict: GoalSpec = { ...breaks, may: {} }
    expect(attemptOf(strict, run, told, () => [])).toMatchObject({
      state: 'missed',
      unmet: [{ is: 'broken', check: 'one-leader' }],
    })
    expect(attemptOf(strict, run, told, () => ['one-leader']).state).toBe('reached')
    expect(attemptOf({ ...strict, may: { break: ['one-leader'] } }, run, told, () => []).state).toBe('reached')
  })
})
