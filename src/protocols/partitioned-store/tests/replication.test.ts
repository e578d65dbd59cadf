import { describe, expect, test } from 'vitest'
import { runScenarioHeadless } from '#engine/run/verdicts.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { crashAt, crashAndRestart, cutLinkAt, partitionNetworkAt } from '#testing/protocols/intervention-builders.ts'
import { protocol } from '../protocol.ts'
import { voltSeatBookingTestOp, voltTestScenario, runVoltTestScenario } from './harness.ts'

const runChecks = (overrides: Partial<Scenario>) => runScenarioHeadless(voltTestScenario(overrides), protocol)

const isolateN2 = partitionNetworkAt(305, 'n1 c1', 'n2')

describe('a call', () => {
  test('is executed by every replica before it is answered', () => {
    const run = runVoltTestScenario({ workload: [voltSeatBookingTestOp(100), voltSeatBookingTestOp(200, 'Ben')] })
    expect(run.outcomes()).toEqual(['ok@24', 'ok@24'])
    expect(run.responses()).toEqual([1, 2])
    expect(['n1', 'n2'].map((id) => run.rows(id, 'seat'))).toEqual(['1·Ana 2·Ben', '1·Ana 2·Ben'])
  })

  test('is redirected to the partition leader', () => {
    const run = runVoltTestScenario({ workload: [voltSeatBookingTestOp(100, 'Ana', 'n2')] })
    expect(run.notes('clientFollows', 'runs')).toEqual(['clientFollows c1@104', 'runs n1@106'])
    expect(run.outcomes()).toEqual(['ok@28'])
  })

  test('blocks on an unreachable replica until that host is declared failed', () => {
    const run = runVoltTestScenario({ workload: [voltSeatBookingTestOp(400)], script: [isolateN2] })
    expect(run.notes('misses')).toContain('misses n1@1000')
    expect(run.outcomes()).toEqual(['ok@602'])
  })

  test('has an unknown outcome if the client times out first', () => {
    const knobs = { clientTimeoutMs: 300 }
    const run = runVoltTestScenario({ knobs, workload: [voltSeatBookingTestOp(400)], script: [isolateN2] })
    expect(run.outcomes()).toEqual(['unknown@300'])
    expect(run.rows('n1', 'seat')).toBe('1·Ana')
  })

  test.each([
    ['the call', 'n1', 'n2', 'run', 'ok@322'],
    // The next heartbeat carries the same progress as the lost acknowledgement.
    ['its acknowledgement', 'n2', 'n1', 'ran', 'ok@112'],
  ])('completes even if %s is lost', (_, from, to, type, outcome) => {
    const script = [{ atMs: 50, do: 'drop', from, to, type } as const]
    const run = runVoltTestScenario({ workload: [voltSeatBookingTestOp(100)], script })
    expect([...run.outcomes(), run.rows('n2', 'seat')]).toEqual([outcome, '1·Ana'])
  })

  test('takes effect once if the request is duplicated', () => {
    const run = runVoltTestScenario({
      workload: [voltSeatBookingTestOp(100)],
      script: [{ atMs: 50, do: 'duplicate', from: 'c1', to: 'n1', type: 'request' }],
    })
    expect(run.rows('n2', 'seat')).toBe('1·Ana')
    expect(run.server('n2').replicas[0]?.calls).toBe(2)
  })

  test('fails if no free row is left', () => {
    const run = runVoltTestScenario({
      knobs: { stock: 1 },
      workload: [voltSeatBookingTestOp(100), voltSeatBookingTestOp(200)],
    })
    expect(run.outcomes()).toEqual(['ok@24', 'failed@24'])
  })
})

test('a fast read is served by the contacted replica and may be stale', () => {
  const run = runVoltTestScenario({
    clients: 2,
    workload: [
      voltSeatBookingTestOp(100),
      { atMs: 105, client: 'c2', op: 'read', key: 'seat', to: 'n2' },
      { atMs: 125, client: 'c2', op: 'read', key: 'seat', to: 'n2' },
    ],
  })
  expect(run.responses()).toEqual([1, [], ['Ana']])
})

test('a safe read waits for all replicas and returns exactly the earlier writes', () => {
  const run = runVoltTestScenario({
    clients: 3,
    knobs: { reads: 'safe' },
    workload: [
      voltSeatBookingTestOp(100),
      { atMs: 101, client: 'c2', op: 'read', key: 'seat', to: 'n2' },
      { ...voltSeatBookingTestOp(110, 'Ben'), client: 'c3' },
    ],
  })
  expect(run.notes('runs')).toEqual(['runs n1@102', 'runs n1@107', 'runs n1@112'])
  expect(run.outcomes()).toEqual(['ok@24', 'ok@28', 'ok@24'])
  expect(run.responses()).toEqual([1, ['Ana'], 2])
})

test('after a crash, the new leader first catches up on a call that only another replica received', () => {
  const run = runVoltTestScenario({
    nodes: 3,
    knobs: { kSafety: 2 },
    workload: [voltSeatBookingTestOp(100), voltSeatBookingTestOp(2500, 'Ben', 'n2')],
    script: [{ atMs: 50, do: 'drop', from: 'n1', to: 'n2', type: 'run' }, crashAt(105, 'n1')],
  })
  expect(run.rows('n2', 'seat', 500)).toBe('')
  expect(run.notes('copies')).toEqual(['copies n2@830'])
  expect(['n2', 'n3'].map((id) => run.rows(id, 'seat'))).toEqual(['1·Ana 2·Ben', '1·Ana 2·Ben'])
})

describe('K-safety', () => {
  const statesAfterCrashes = (kSafety: number, ...nodes: readonly string[]) =>
    runVoltTestScenario({
      nodes: 5,
      knobs: { kSafety, partitions: 5 },
      script: nodes.map((node, i) => ({ atMs: 305 + 1000 * i, do: 'crash', node })),
    }).states()

  test('the database survives K host failures', () => {
    expect(statesAfterCrashes(0, 'n3')).toEqual(['stopped', 'stopped', 'down', 'stopped', 'stopped'])
    expect(statesAfterCrashes(1, 'n3')).toEqual(['serving 4', 'serving 4', 'down', 'serving 4', 'serving 4'])
    expect(statesAfterCrashes(2, 'n3', 'n4')).toEqual(['serving 3', 'serving 3', 'down', 'down', 'serving 3'])
  })

  test('the database survives more than K failures if every partition keeps a replica', () => {
    expect(statesAfterCrashes(1, 'n3', 'n4')).toEqual(['stopped', 'stopped', 'down', 'down', 'stopped'])
    expect(statesAfterCrashes(1, 'n3', 'n5')).toEqual(['serving 3', 'serving 3', 'down', 'serving 3', 'down'])
  })

  test('a host that has rejoined but has no data yet does not count as a replica', () => {
    const run = runVoltTestScenario({
      nodes: 3,
      workload: [voltSeatBookingTestOp(100)],
      script: [
        ...crashAndRestart(305, 'n2', 1505),
        cutLinkAt(1506, 'n1', 'n2', true),
        { atMs: 1507, do: 'heal', from: 'n1', to: 'n2' },
        { atMs: 1508, do: 'drop', from: 'n1', to: 'n2', type: 'copy' },
        crashAt(1550, 'n1'),
      ],
    })
    expect(run.notes('stopsEmpty')).toHaveLength(1)
    expect(run.states()).toEqual(['down', 'stopped', 'stopped'])
  })
})

test('a restarted host starts empty and receives the whole partition', () => {
  const run = runVoltTestScenario({
    workload: [voltSeatBookingTestOp(100), voltSeatBookingTestOp(1500, 'Ben')],
    script: crashAndRestart(305, 'n2', 2005),
  })
  expect(run.notes('comesBack', 'copies')).toEqual(['comesBack n2@2005', 'copies n2@2045'])
  expect(run.rows('n2', 'seat')).toBe('1·Ana 2·Ben')
})

test('an order does not count as lost on hosts that do not store its partition', () => {
  const keys = ['a', 'b', 'c', 'd', 'e', 'f']
  const workload = keys.map((key, i) => ({ atMs: 100 * (i + 1), op: 'order', key }))
  for (const kSafety of [0, 1, 2]) {
    const knobs = { partitions: 3, kSafety }
    const { measures, verdicts } = runChecks({ nodes: 3, knobs, workload })
    expect(measures).toMatchObject({ ok: keys.length, ackedLost: 0 })
    expect(verdicts.filter(({ holds }) => holds === false)).toEqual([])
  }
})
