import { describe, expect, test } from 'vitest'
import type { WorkloadOpSpec } from '#engine/simulator/scenario/schema.ts'
import { crashAt } from '#testing/protocols/intervention-builders.ts'
import { voltSeatBookingTestOp, runVoltTestScenario } from './harness.ts'

const orders = (...keys: readonly string[]): readonly WorkloadOpSpec[] =>
  keys.map((key, i) => ({ ...voltSeatBookingTestOp(100, ['Ana', 'Ben', 'Chi'][i], 'n1', `c${i + 1}`), key }))

const singleHost = { nodes: 1, clients: 3, knobs: { callMs: 100, kSafety: 0 } }

describe('when calls take time', () => {
  test('a partition runs calls serially', () => {
    const run = runVoltTestScenario({ ...singleHost, workload: orders('seat', 'seat', 'seat') })
    expect(run.outcomes()).toEqual(['ok@104', 'ok@204', 'ok@304'])
    const notes = run.notes('waits', 'runs')
    expect(notes).toEqual(['waits n1@102', 'waits n1@102', 'runs n1@202', 'runs n1@302', 'runs n1@402'])
    expect(run.rows('n1', 'seat')).toBe('1·Ana 2·Ben 3·Chi')
  })

  test('each partition has its own queue', () => {
    const knobs = { ...singleHost.knobs, partitions: 2 }
    const run = runVoltTestScenario({ ...singleHost, knobs, workload: orders('seat', 'room', 'seat') })
    expect(run.outcomes()).toEqual(['ok@104', 'ok@104', 'ok@204'])
  })

  test('the other replicas run the calls in the same order', () => {
    const run = runVoltTestScenario({ clients: 3, knobs: { callMs: 100 }, workload: orders('seat', 'seat') })
    expect(run.outcomes()).toEqual(['ok@124', 'ok@224'])
    expect(run.rows('n2', 'seat')).toBe('1·Ana 2·Ben')
  })

  test('a fast read bypasses the queue', () => {
    const read: WorkloadOpSpec = { atMs: 110, client: 'c2', op: 'read', key: 'seat', to: 'n1' }
    const run = runVoltTestScenario({ ...singleHost, workload: [...orders('seat'), read] })
    expect(run.outcomes()).toEqual(['ok@104', 'ok@4'])
  })

  test('a report takes as long as 20 calls and blocks later calls', () => {
    const run = runVoltTestScenario({
      ...singleHost,
      knobs: { ...singleHost.knobs, clientTimeoutMs: 5000 },
      workload: orders('seat'),
      script: [{ atMs: 52, do: 'op', node: 'n1', op: 'report' }],
    })
    expect(run.outcomes()).toEqual(['ok@2054'])
  })

  test('a report in pieces lets other calls run in between', () => {
    const run = runVoltTestScenario({
      ...singleHost,
      knobs: { ...singleHost.knobs, reports: 'pieces' },
      workload: orders('seat', 'seat'),
      script: [{ atMs: 52, do: 'op', node: 'n1', op: 'report' }],
    })
    expect(run.outcomes()).toEqual(['ok@154', 'ok@254'])
    expect([2251, 2253].map((ms) => run.server('n1', ms).queue.length)).toEqual([1, 0])
  })

  test('a crash loses the queued calls', () => {
    const script = [crashAt(150, 'n1')]
    const run = runVoltTestScenario({ ...singleHost, workload: orders('seat', 'seat'), script })
    expect(run.outcomes()).toEqual(['unknown@1000', 'unknown@1000'])
  })
})

test('overlapping calls take the same free row on every replica', () => {
  const run = runVoltTestScenario({
    clients: 3,
    knobs: { callMs: 100 },
    rulesOff: ['one-at-a-time'],
    workload: orders('seat', 'seat', 'seat'),
  })
  expect(run.responses()).toEqual([1, 1, 1])
  expect(['n1', 'n2'].map((id) => run.rows(id, 'seat'))).toEqual(['1·Chi', '1·Chi'])
})
