import { describe, expect, test } from 'vitest'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { Config } from '../spec.ts'
import { runRegisterScenario, testRegisterReadOp, testRegisterWriteOp } from './scenarios.ts'

// Tests of each ordering method. Two writes are 2 s apart, and the clock of n1 is 5 s fast.

const skewedNodes = [{ id: 'n1', clock: { offsetMs: 5000 } }, { id: 'n2' }]
const workload = [testRegisterWriteOp(100, 'n1', 'first'), testRegisterWriteOp(2100, 'n2', 'second', { client: 'c1' })]
const finalVersions = (knobs: Partial<Config>, overrides: Partial<Scenario> = {}) =>
  runRegisterScenario({ nodes: skewedNodes, workload, ...overrides, knobs }).versions('n2')

test('server clock: acknowledges but drops a later write with a lower timestamp', () => {
  const run = runRegisterScenario({ nodes: skewedNodes, workload })
  expect(run.versions('n1')).toEqual(['first 5.102 s'])
  expect(run.versions('n2')).toEqual(['first 5.102 s'])
  expect(run.outcomes()).toEqual(['ok@4', 'ok@4'])
  expect(run.notes('saysOkAndDrops')).toEqual(['saysOkAndDrops n2@2102'])
})

test('server clock: stores the later write until the delayed earlier write replaces it', () => {
  const run = runRegisterScenario({
    nodes: skewedNodes,
    workload,
    knobs: { syncEveryMs: 10_000 },
    script: [{ atMs: 100, do: 'hold', from: 'n1', to: 'n2', type: 'replicate', forMs: 2500 }],
  })
  expect(run.versions('n2', 2200)).toEqual(['second 2.102 s'])
  expect(run.versions('n2')).toEqual(['first 5.102 s'])
})

test("client clock, client counter: orders one client's writes despite server clock skew", () => {
  expect(finalVersions({ order: 'client clock' })).toEqual(['second 2.100 s'])
  expect(finalVersions({ order: 'client counter' })).toEqual(['second #2'])
})

test('client counter: a second client starts at 1, so its later write is lost', () => {
  const twoClients = [...workload, testRegisterWriteOp(4000, 'n2', 'third')]
  expect(finalVersions({ order: 'client counter' }, { workload: twoClients })).toEqual(['second #2'])
})

describe('logical clocks', () => {
  const tenWrites = Array.from({ length: 10 }, (_, i) => testRegisterWriteOp(10 + i * 5, 'n1', `old ${i}`))
  const partitioned = {
    workload: [...tenWrites, ...workload],
    script: [{ atMs: 0, do: 'cut', from: 'n1', to: 'n2' } as const, { atMs: 3000, do: 'heal' } as const],
  }

  test('orders a write after the writes that its server has received', () => {
    expect(finalVersions({ order: 'lamport' })).toEqual(['second #2'])
    expect(finalVersions({ order: 'hybrid' })).toEqual(['second 5.102 s +1'])
  })

  test('loses a later write if its server has not received the earlier one', () => {
    expect(finalVersions({ order: 'lamport' }, partitioned)).toEqual(['first #11'])
    expect(finalVersions({ order: 'hybrid' }, partitioned)).toEqual(['first 5.102 s'])
  })

  test("orders a client's writes across servers if the client sends its last timestamp", () => {
    expect(finalVersions({ order: 'lamport', after: 'client' }, partitioned)).toEqual(['second #12'])
    expect(finalVersions({ order: 'hybrid', after: 'client' }, partitioned)).toEqual(['second 5.102 s +1'])
    expect(finalVersions({ order: 'server clock', after: 'client' }, partitioned)).toEqual(['second 5.102 s +1'])
  })

  test("orders another client's write correctly only if that client reads first", () => {
    const bySecondClient = (...before: typeof workload) => ({
      ...partitioned,
      workload: [
        ...tenWrites,
        testRegisterWriteOp(100, 'n1', 'first'),
        ...before,
        testRegisterWriteOp(2100, 'n2', 'second'),
      ],
    })
    const settings = { order: 'lamport', after: 'client' } as const
    expect(finalVersions(settings, bySecondClient())).toEqual(['first #11'])
    const read = testRegisterReadOp(2000, 'n1', { client: 'c2' })
    expect(finalVersions(settings, bySecondClient(read))).toEqual(['second #12'])
  })
})

describe('version vectors', () => {
  const settings: Partial<Config> = { order: 'version vector', after: 'client' }
  const partitioned = [{ atMs: 0, do: 'cut', from: 'n1', to: 'n2' } as const, { atMs: 1000, do: 'heal' } as const]
  const concurrentWrites = [testRegisterWriteOp(100, 'n1', 'tea'), testRegisterWriteOp(150, 'n2', 'milk')]

  test('keeps writes from both sides of a partition until a client reads and overwrites both', () => {
    const run = runRegisterScenario({
      knobs: settings,
      script: partitioned,
      workload: [...concurrentWrites, testRegisterReadOp(2000, 'n1'), testRegisterWriteOp(2100, 'n1', 'both')],
    })
    expect(run.versions('n1', 1900)).toEqual(['tea {n1:1}', 'milk {n2:1}'])
    expect(run.versions('n2', 1900)).toEqual(run.versions('n1', 1900))
    expect(run.responses()[2]).toEqual(['tea', 'milk'])
    expect(run.versions('n2')).toEqual(['both {n1:2, n2:1}'])
  })

  test('keeps blind writes from two clients through one server as siblings', () => {
    const viaOneServer = [
      testRegisterWriteOp(100, 'n1', 'tea'),
      testRegisterWriteOp(150, 'n1', 'milk', { client: 'c2' }),
    ]
    const run = runRegisterScenario({ knobs: settings, workload: viaOneServer })
    expect(run.versions('n2')).toEqual(['tea {n1:1}', 'milk {} + n1:2'])
  })

  test("a write replaces the client's previous write but not unseen siblings", () => {
    const run = runRegisterScenario({
      knobs: settings,
      workload: [...concurrentWrites, testRegisterWriteOp(300, 'n1', 'green tea')],
    })
    expect(run.versions('n1')).toEqual(['green tea {n1:2}', 'milk {n2:1}'])
  })

  test('a client merges the contexts of reads from different servers', () => {
    const run = runRegisterScenario({
      knobs: settings,
      script: partitioned,
      workload: [
        ...concurrentWrites,
        testRegisterReadOp(300, 'n1', { client: 'c2' }),
        testRegisterReadOp(400, 'n2', { client: 'c2' }),
        testRegisterWriteOp(500, 'n2', 'both'),
      ],
    })
    expect(run.versions('n1')).toEqual(['both {n1:1, n2:2}'])
  })

  test("a write without a context replaces nothing, not even the client's previous write", () => {
    const run = runRegisterScenario({
      knobs: { order: 'version vector', after: 'nothing' },
      workload: [...concurrentWrites, testRegisterWriteOp(300, 'n1', 'green tea')],
    })
    expect(run.versions('n1')).toEqual(['tea {n1:1}', 'green tea {} + n1:2', 'milk {n2:1}'])
  })
})
