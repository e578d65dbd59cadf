import { describe, expect, test } from 'vitest'
import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import type { LearnerGoalSpec } from '#engine/simulator/scenario/schema.ts'
import { evaluateLearnerGoal, findDisallowedEdits } from './learner-goal.ts'

const crash = { atMs: 200, do: 'crash', node: 'n1' } as const
const authored = { script: [crash], knobs: { ack: 'async' }, rulesOff: ['no-op'], endMs: 2000 }
const violationGoal: LearnerGoalSpec = { expect: [{ check: 'acked-writes-survive', holds: false }], faultsMax: 2 }
const holdsGoal: LearnerGoalSpec = { expect: [{ check: 'acked-writes-survive', holds: true }] }
const oneLossGoal: LearnerGoalSpec = { expect: [{ measure: 'ackedLost', min: 1, max: 1 }] }

const verdict = (check: string, holds: boolean | null) => ({ check, title: '', holds, why: '', evidence: {} })
const result = (holds: boolean | null, ackedLost = 0) => ({
  verdicts: [verdict('acked-writes-survive', holds)],
  measures: { ackedLost },
})

interface AttemptOptions {
  readonly script?: readonly Intervention[]
  readonly result?: ReturnType<typeof result>
  readonly isOver?: boolean
}

const attempt = (
  goal: LearnerGoalSpec,
  { script = authored.script, result: runResult = result(false), isOver = true }: AttemptOptions = {},
) => {
  const run = { run: { ...authored, script }, result: runResult, metricForClient: () => 7, isOver }
  return evaluateLearnerGoal(goal, run, authored, () => [])
}

describe('evaluateLearnerGoal', () => {
  test('decides a metric goal only at the end of the run', () => {
    expect(attempt(oneLossGoal, { result: result(false, 1), isOver: false }).state).toBe('open')
    expect(attempt(oneLossGoal, { result: result(false, 1) }).state).toBe('reached')
    expect(attempt(oneLossGoal, { result: result(false, 2) })).toMatchObject({
      state: 'missed',
      unmet: [{ is: 'expected', condition: oneLossGoal.expect[0] }],
    })
  })

  test('decides the goal as soon as a guarantee is violated', () => {
    const beforeEnd = (holds: boolean | null) => ({ result: result(holds), isOver: false })
    expect(attempt(violationGoal, beforeEnd(null)).state).toBe('open')
    expect(attempt(violationGoal, beforeEnd(false)).state).toBe('reached')
    expect(attempt(holdsGoal, beforeEnd(true)).state).toBe('open')
    expect(attempt(holdsGoal, beforeEnd(false)).state).toBe('missed')
  })

  test('disallows a partition that joins the `keepsApart` nodes or comes after the request', () => {
    const cut = (atMs: number, ...sides: string[][]) => ({ atMs, do: 'partition', sides }) as const
    const scenario = {
      script: [cut(100, ['n1', 'c1'], ['n2', 'c2'])],
      workload: [{ atMs: 120, op: 'write' }],
      endMs: 2000,
    }
    const goal: LearnerGoalSpec = { ...holdsGoal, keepsApart: ['n1', 'n2'], may: { alter: ['partition'] } }
    const disallowedWith = (intervention: Intervention) =>
      findDisallowedEdits({ script: [intervention] }, scenario, goal)
    expect(disallowedWith(cut(110, ['n2'], ['n1', 'c1', 'c2']))).toEqual([])
    expect(disallowedWith(cut(130, ['n1', 'c1'], ['n2', 'c2']))).toEqual([{ is: 'partitionChanged' }])
    expect(disallowedWith(cut(100, ['n1', 'n2', 'c1'], ['c2']))).toEqual([{ is: 'partitionChanged' }])
  })

  test('disallows more faults or settings than the goal permits', () => {
    const more = (count: number) => Array.from({ length: count }, (_, i) => ({ ...crash, atMs: 300 + i }))
    expect(attempt(violationGoal, { script: [crash, ...more(2)] }).state).toBe('reached')
    expect(attempt(violationGoal, { script: [crash, ...more(3)] })).toMatchObject({
      state: 'disallowed',
      disallowed: [{ is: 'faults', count: 3, max: 2 }],
    })
    const set = { atMs: 5, do: 'set', knob: 'ack', value: 'sync' } as const
    expect(attempt(violationGoal, { script: [set, crash] }).state).toBe('disallowed')
  })

  test('misses the goal if a required setting is reverted during the run', () => {
    const set = (atMs: number, on: boolean) => ({ atMs, do: 'set', rule: 'no-op', on }) as const
    const goal = { ...violationGoal, settings: { 'no-op': true } }
    expect(attempt(goal, { script: [set(5, true), crash] }).state).toBe('reached')
    expect(attempt(goal, { script: [set(5, true), crash, set(900, false)] }).state).toBe('missed')
  })

  test('disallows removing an authored fault if `keepsFaults` is set', () => {
    expect(attempt(violationGoal, { script: [] }).state).toBe('reached')
    expect(attempt({ ...violationGoal, keepsFaults: true }, { script: [] }).state).toBe('disallowed')
  })

  test('disallows weakening a kept fault while it lasts, unless its values may change', () => {
    const split = (atMs: number, ...sides: string[][]) => ({ atMs, do: 'partition', sides }) as const
    const start = split(100, ['n1'], ['n2', 'n3'])
    const heal = { atMs: 500, do: 'heal' } as const
    const listReasons = (script: readonly Intervention[], may = {}) =>
      findDisallowedEdits({ script }, { script: [start, heal], endMs: 2000 }, { ...holdsGoal, keepsFaults: true, may })

    const weakened = [start, split(200, ['n1', 'n2'], ['n3']), heal]
    expect(listReasons(weakened)).toEqual([{ is: 'faultUndone', kind: 'partition', how: 'replaced' }])
    expect(listReasons(weakened, { alter: ['partition'] })).toEqual([])
    expect(listReasons([start, split(200, ['n1'], ['n2'], ['n3']), heal])).toEqual([])
    expect(listReasons([start, heal, split(600, ['n1', 'n2'], ['n3'])])).toEqual([])
  })

  test('disallows a fault kind that is not in `faultKinds`', () => {
    const script = [
      { ...crash, atMs: 5 },
      { atMs: 5, do: 'drop', from: 'c1', to: 'n1' },
    ] as const
    expect(attempt({ ...violationGoal, faultKinds: ['drop'] }, { script }).state).toBe('reached')
    expect(attempt({ ...violationGoal, faultKinds: ['hold'] }, { script }).state).toBe('disallowed')
  })

  test('disallows script changes and requests that `may` does not permit', () => {
    const moved = [{ ...crash, atMs: 900 }]
    const read = { atMs: 5, do: 'op', client: 'c1', op: 'read' } as const
    const strict: LearnerGoalSpec = { ...violationGoal, may: {} }
    expect(attempt(strict, { script: moved })).toMatchObject({
      state: 'disallowed',
      disallowed: [{ is: 'scriptChanged', kind: 'crash' }],
    })
    for (const may of [{ change: ['crash'] }, { move: ['crash'] }] as const)
      expect(attempt({ ...violationGoal, may }, { script: moved }).state).toBe('reached')
    const alter = { ...violationGoal, may: { alter: ['crash'] } } as const
    expect(attempt(alter, { script: moved }).disallowed).toEqual([
      { is: 'scriptChanged', kind: 'crash', did: 'moved', only: 'altered' },
    ])
    expect(attempt(alter, { script: [{ ...crash, node: 'n2' }] }).state).toBe('reached')
    expect(attempt(strict, { script: [read, crash] })).toMatchObject({
      state: 'disallowed',
      disallowed: [{ is: 'requestChanged', op: 'read' }],
    })
    expect(attempt({ ...violationGoal, may: { ask: ['read'] } }, { script: [read, crash] }).state).toBe('reached')
  })

  test('computes a metric for one client if the condition has `by`', () => {
    const goal: LearnerGoalSpec = { expect: [{ measure: 'ok', by: 'c1', min: 7, max: 7 }] }
    expect(attempt(goal).state).toBe('reached')
  })

  test("requires the goal's settings from the start and disallows others", () => {
    const on = (atMs: number) => ({ atMs, do: 'set', rule: 'no-op', on: true }) as const
    const goal: LearnerGoalSpec = { ...violationGoal, settings: { 'no-op': true } }
    expect(attempt(goal, { script: [on(5), crash] }).state).toBe('reached')
    expect(attempt(goal, { script: [crash, on(900)] })).toMatchObject({
      state: 'missed',
      unmet: [{ is: 'setting', name: 'no-op', value: true }],
    })
    const other = { atMs: 5, do: 'set', knob: 'ack', value: 'sync' } as const
    expect(attempt({ ...violationGoal, settings: { 'no-op': null } }, { script: [other, crash] })).toMatchObject({
      state: 'disallowed',
      disallowed: [{ is: 'set', name: 'ack' }],
    })
  })

  test('misses the goal if a guarantee that holds in the authored run is violated', () => {
    const runResult = result(false, 1)
    const run = {
      run: authored,
      result: { ...runResult, verdicts: [...runResult.verdicts, verdict('one-leader', false)] },
      metricForClient: () => null,
      isOver: true,
    }
    const strict: LearnerGoalSpec = { ...violationGoal, may: {} }
    expect(evaluateLearnerGoal(strict, run, authored, () => [])).toMatchObject({
      state: 'missed',
      unmet: [{ is: 'violated', check: 'one-leader' }],
    })
    expect(evaluateLearnerGoal(strict, run, authored, () => ['one-leader']).state).toBe('reached')
    expect(evaluateLearnerGoal({ ...strict, may: { break: ['one-leader'] } }, run, authored, () => []).state).toBe(
      'reached',
    )
  })
})
