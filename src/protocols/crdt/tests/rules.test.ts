import { describe, expect, test } from 'vitest'
import { runScenarioHeadless } from '#engine/run/verdicts.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { crashAt, crashAndRestart, partitionNetworkAt } from '#testing/protocols/intervention-builders.ts'
import { protocol } from '../protocol.ts'
import { crdtTestScenario, isolateReplicasAt, crdtTestClientOp, runCrdtTestScenario } from './scenarios.ts'

const runChecks = (overrides: Partial<Scenario>) => runScenarioHeadless(crdtTestScenario(overrides), protocol)

const increments = [1, 2, 3].map((n) => crdtTestClientOp(100 + n, n, 'increment', 5))
const oneIncrement = [crdtTestClientOp(100, 1, 'increment', 5)]
const isolateUntil = (atMs: number, healMs: number) => [isolateReplicasAt(atMs), { atMs: healMs, do: 'heal' } as const]

describe('counters', () => {
  test('replies without coordination, and all replicas converge to the total', () => {
    const run = runCrdtTestScenario({ workload: increments })
    expect(run.values(108)).toEqual([5, 5, 5])
    expect(run.values()).toEqual([15, 15, 15])
    expect(run.outcomes()).toEqual(['ok@4', 'ok@4', 'ok@4'])
  })

  test('accepts increments during a partition and loses none after it heals', () => {
    const run = runCrdtTestScenario({ script: isolateUntil(50, 2000), workload: increments })
    expect(run.values(1999)).toEqual([5, 5, 5])
    expect(run.values()).toEqual([15, 15, 15])
  })

  test('records decrements in a separate entry per replica', () => {
    const run = runCrdtTestScenario({
      workload: [...increments, crdtTestClientOp(1000, 1, 'decrement', 20), crdtTestClientOp(3000, 2, 'count')],
    })
    expect(run.values()).toEqual([-5, -5, -5])
    expect(run.responses().at(-1)).toBe(-5)
    expect(run.server('n3').disk.state.counters['x']?.minus).toMatchObject({ n1: { sum: 20 } })
  })

  test.each([[-1], [0.5], ['two']])('rejects the amount %s, which is not a non-negative integer', (by) => {
    expect(runCrdtTestScenario({ workload: [crdtTestClientOp(100, 1, 'increment', by)] }).responses()).toEqual([
      'failed',
    ])
  })

  test('applies a duplicated request once', () => {
    const script = [{ atMs: 50, do: 'duplicate', from: 'c1', to: 'n1' } as const]
    expect(runCrdtTestScenario({ script, workload: oneIncrement }).values()).toEqual([5, 5, 5])
  })

  test('ignores a duplicate that arrives after a newer request', () => {
    const run = runCrdtTestScenario({
      script: [
        { atMs: 50, do: 'duplicate', from: 'c1', to: 'n1' },
        { atMs: 101, do: 'hold', from: 'c1', to: 'n1', type: 'request', sentAtMs: 100, copy: 1, forMs: 500 },
      ],
      workload: [crdtTestClientOp(100, 1, 'increment', 5), crdtTestClientOp(200, 1, 'increment', 1)],
    })
    expect(run.statuses()).toEqual(['applied', 'applied'])
    expect(run.values()).toEqual([6, 6, 6])
  })

  test('counts a request twice if the client retries on another replica', () => {
    const run = runCrdtTestScenario({
      knobs: { clientRetries: 1, clientTimeoutMs: 300 },
      script: [{ atMs: 50, do: 'drop', from: 'n1', to: 'c1' }],
      workload: oneIncrement,
    })
    expect(run.values()).toEqual([10, 10, 10])
  })
})

describe('counter limits', () => {
  test.each([
    ['none', 'accepts every decrement', -5, 'ok'],
    ['local', 'two partitioned replicas each withdraw 10 of 15', -5, 'ok'],
    ['share', "rejects a decrement that exceeds the replica's own share", 15, 'failed'],
  ])('%s: %s', (limit, _, total, outcome) => {
    const withdrawals = [crdtTestClientOp(2000, 1, 'decrement', 10), crdtTestClientOp(2001, 2, 'decrement', 10)]
    const workload = [...increments, ...withdrawals]
    const run = runCrdtTestScenario({ knobs: { limit }, script: isolateUntil(1000, 3000), workload })
    expect(run.values()).toEqual([total, total, total])
    expect(run.responses().slice(-2)).toEqual([outcome, outcome])
  })

  test('rejects a duplicate of a rejected request, even if it would now succeed', () => {
    const run = runCrdtTestScenario({
      knobs: { limit: 'local' },
      script: [
        { atMs: 50, do: 'duplicate', from: 'c1', to: 'n1' },
        { atMs: 60, do: 'hold', from: 'c1', to: 'n1', forMs: 900 },
      ],
      workload: [crdtTestClientOp(100, 1, 'decrement', 1), crdtTestClientOp(200, 2, 'increment', 5)],
    })
    expect([run.responses(), run.values()]).toEqual([
      ['failed', 'ok'],
      [5, 5, 5],
    ])
  })
})

describe('sets', () => {
  test('an add wins over a concurrent removal', () => {
    const run = runCrdtTestScenario({
      script: isolateUntil(1000, 3000),
      workload: [
        crdtTestClientOp(100, 1, 'add', 'milk'),
        crdtTestClientOp(2000, 1, 'remove', 'milk'),
        crdtTestClientOp(2000, 2, 'add', 'tea'),
        crdtTestClientOp(2100, 3, 'add', 'milk'),
        crdtTestClientOp(4900, 2, 'elements'),
      ],
    })
    expect(run.values(2500)).toEqual([[], ['milk', 'tea'], ['milk']])
    expect(run.responses().at(-1)).toEqual(['milk', 'tea'])
  })

  test('a removed cart item stays removed if there is no concurrent add', () => {
    const run = runCrdtTestScenario({
      script: isolateUntil(1000, 3000),
      workload: [
        crdtTestClientOp(100, 1, 'add', 'milk'),
        crdtTestClientOp(2000, 1, 'remove', 'milk'),
        crdtTestClientOp(2000, 2, 'add', 'tea'),
        crdtTestClientOp(2000, 3, 'add', 'biscuits'),
      ],
    })
    expect(run.values()).toEqual([1, 2, 3].map(() => ['biscuits', 'tea']))
  })

  test('removing a missing element succeeds and changes nothing', () => {
    const run = runCrdtTestScenario({ workload: [crdtTestClientOp(100, 1, 'remove', 'milk')] })
    expect([run.responses(), run.notes('cannotRemove')]).toEqual([['ok'], ['cannotRemove n1@102']])
  })

  test('a removed element reappears if its tombstone expires during a partition', () => {
    const runWith = (tombstoneMs: number) =>
      runCrdtTestScenario({
        knobs: { tombstoneMs },
        script: [
          partitionNetworkAt(1000, 'n3 c3', 'n1 n2 c1 c2'),
          { atMs: 3000, do: 'heal' },
          ...crashAndRestart(3000, 'n3', 3100),
        ],
        workload: [crdtTestClientOp(100, 1, 'add', 'ghost'), crdtTestClientOp(2000, 1, 'remove', 'ghost')],
      })
    expect(runWith(0).values()).toEqual([[], [], []])
    expect(runWith(2000).values()).toEqual([[], [], []])
    expect(runWith(200).values()).toEqual([['ghost'], ['ghost'], ['ghost']])
  })
})

describe('registers', () => {
  const writes = [
    crdtTestClientOp(1500, 1, 'write', 'title'),
    crdtTestClientOp(1600, 2, 'write', 'time'),
    crdtTestClientOp(4000, 3, 'read'),
  ]
  const script = isolateUntil(1000, 2000)

  test('last-writer: keeps the later of two concurrent writes', () => {
    expect(runCrdtTestScenario({ script, workload: writes }).responses().at(-1)).toBe('time')
  })

  test('multi-value: keeps concurrent writes until a later write replaces both', () => {
    const knobs = { register: 'multi-value' }
    const run = runCrdtTestScenario({
      knobs,
      script,
      workload: [...writes, crdtTestClientOp(4100, 3, 'write', 'both'), crdtTestClientOp(4800, 1, 'read')],
    })
    expect(run.responses().slice(2)).toEqual([['time', 'title'], 'ok', 'both'])
  })

  test("a write replaces an observed value even if the writer's clock is behind", () => {
    const run = runCrdtTestScenario({
      script: [{ atMs: 10, do: 'skew', node: 'n2', offsetMs: -60_000 }],
      workload: [crdtTestClientOp(100, 1, 'write', 1), crdtTestClientOp(1000, 2, 'write', 2)],
    })
    expect(run.values()).toEqual([2, 2, 2])
  })
})

describe('gossip', () => {
  const entriesWith = (gossip: string) =>
    runChecks({ knobs: { gossip }, workload: increments }).measures['gossipEntries']

  test('stops sending deltas once acknowledged, but sends full states forever', () => {
    expect(entriesWith('delta')).toBeLessThan(30)
    expect(entriesWith('state')).toBeGreaterThan(300)
  })

  test.each(['delta', 'state'])('%s: the convergence check is inconclusive while gossip is pending', (mode) => {
    const overrides = {
      seed: 24,
      knobs: { gossip: mode, gossipMs: 1500, fanout: 1 },
      workload: [crdtTestClientOp(400, 1, 'increment', 5)],
    }
    const { verdicts } = runChecks(overrides)
    expect(verdicts.find(({ check }) => check === 'replicas-converge')).toMatchObject({
      holds: null,
      why: 'The system had not settled: n1 still had data to send to n3.',
    })
    const later = runChecks({ ...overrides, endMs: 20_000 })
    expect(later.verdicts.find(({ check }) => check === 'replicas-converge')).toMatchObject({ holds: true })
  })

  test('forwards updates to replicas that are not directly connected', () => {
    const topology = ['n1 n2', 'n2 n3', 'c1 n1'].map((link) => link.split(' ') as [string, string])
    const run = runCrdtTestScenario({ network: { topology }, clients: 1, workload: oneIncrement })
    expect(run.values()).toEqual([5, 5, 5])
  })

  test('a wiped replica starts a new entry and receives the full state', () => {
    const run = runCrdtTestScenario({
      script: [crashAt(1000, 'n1'), { atMs: 1001, do: 'wipe', node: 'n1' }, { atMs: 2000, do: 'restart', node: 'n1' }],
      workload: [crdtTestClientOp(100, 1, 'increment', 5), crdtTestClientOp(2500, 1, 'increment', 1)],
    })
    expect(run.server('n1').disk.replicaId).toBe('n1@2000')
    expect(run.values()).toEqual([6, 6, 6])
    const notes = run.notes('newEntry', 'tellsAll').map((note) => note.split('@')[0])
    expect(notes).toEqual(['newEntry n1', 'tellsAll n2', 'tellsAll n3'])
  })

  test('a replica with a full disk crashes and recovers its persisted state', () => {
    const run = runCrdtTestScenario({
      script: [
        { atMs: 50, do: 'diskFull', node: 'n1', on: true },
        { atMs: 500, do: 'diskFull', node: 'n1', on: false },
        { atMs: 700, do: 'restart', node: 'n1' },
      ],
      workload: [crdtTestClientOp(100, 1, 'increment', 5), crdtTestClientOp(1000, 2, 'increment', 1)],
    })
    expect([run.responses(), run.values()]).toEqual([
      ['unknown', 'ok'],
      [1, 1, 1],
    ])
  })
})
