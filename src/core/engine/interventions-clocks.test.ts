import { describe, expect, test } from 'vitest'
import type { Intervention } from './interventions.ts'
import { runTestScenario, runPuppets } from './testing/test-run.ts'
import { counterProtocol, counterScenario } from './testing/counter-protocol.ts'
import { runOnNode } from './testing/puppet-protocol.ts'

describe('clocks', () => {
  test('`skew` sets an absolute offset on the wall clock and leaves `mono` unchanged', () => {
    const run = runPuppets([
      { atMs: 10, do: 'skew', node: 'n2', offsetMs: 500 },
      { atMs: 20, do: 'skew', node: 'n2', offsetMs: -3.5 },
      runOnNode(30, 'n2'),
    ])
    expect(run.node('n2', 15).clock).toEqual({ wall: 515_000, mono: 15_000, offset: 500_000, driftPpm: 0 })
    expect(run.seen('n2').at(-1)).toMatchObject({ mono: 30_000, wall: 26_500 })
  })

  test('running timers are affected by `drift` but not by `skew`', () => {
    const timerTimes = (intervention: Intervention): readonly number[] =>
      runTestScenario(counterScenario({ nodes: 1, workload: [], endMs: 400, script: [intervention] }), counterProtocol)
        .events('timer')
        .map((event) => event.at / 1000)
    expect(timerTimes({ atMs: 20, do: 'skew', node: 'n1', offsetMs: 5000 })).toEqual([
      50, 100, 150, 200, 250, 300, 350, 400,
    ])
    // The remaining 30 ms take 60 ms at half rate, and each later period takes 100 ms.
    expect(timerTimes({ atMs: 20, do: 'drift', node: 'n1', driftPpm: -500_000 })).toEqual([80, 180, 280, 380])
    expect(timerTimes({ atMs: 20, do: 'drift', node: 'n1', driftPpm: 1_000_000 }).slice(0, 4)).toEqual([
      35, 60, 85, 110,
    ])
  })

  test('ending a drift keeps the time that the clock has gained', () => {
    const run = runPuppets([
      { atMs: 100, do: 'drift', node: 'n2', driftPpm: 100_000 },
      { atMs: 200, do: 'drift', node: 'n2', driftPpm: 0 },
    ])
    expect(run.node('n2', 200).clock).toMatchObject({ mono: 210_000, driftPpm: 0 })
    expect(run.node('n2', 300).clock).toMatchObject({ mono: 310_000, offset: 10_000 })
  })

  test("a scenario can set a node's initial offset and drift", () => {
    const run = runPuppets([runOnNode(100, 'n1')], {
      nodes: [{ id: 'n1', clock: { offsetMs: 250, driftPpm: 10_000 } }, { id: 'n2' }],
    })
    expect(run.seen('n1').at(-1)).toMatchObject({ mono: 101_000, wall: 351_000 })
  })

  test('`drift` does not delay an expired timer that is queued at a slow node', () => {
    const script = (drift: Intervention): readonly Intervention[] => [
      { atMs: 1, do: 'slow', node: 'n1', delayMs: 40 },
      drift,
    ]
    const firstTimerAt = (drift: Intervention): number | undefined =>
      runTestScenario(
        counterScenario({ nodes: 1, workload: [], endMs: 400, script: script(drift) }),
        counterProtocol,
      ).events('timer')[0]?.at
    // Due at 50 ms, handled 40 ms later.
    expect(firstTimerAt({ atMs: 70, do: 'skew', node: 'n1', offsetMs: 1 })).toBe(90_000)
    expect(firstTimerAt({ atMs: 70, do: 'drift', node: 'n1', driftPpm: -500_000 })).toBe(90_000)
  })

  test('a crash does not reset the clocks', () => {
    const run = runPuppets([
      { atMs: 10, do: 'skew', node: 'n2', offsetMs: 500 },
      { atMs: 20, do: 'crash', node: 'n2' },
      { atMs: 30, do: 'restart', node: 'n2' },
    ])
    expect(run.seen('n2')).toMatchObject([{ type: 'start', wall: 530_000, mono: 30_000 }])
  })
})
