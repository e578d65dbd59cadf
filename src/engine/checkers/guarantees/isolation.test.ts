import { describe, expect, it } from 'vitest'
import type { ReplicaEntry, Value } from '#engine/simulator/protocol.ts'
import { FakeRun, fakeProtocol } from '../testing/fake-run.ts'

// Hand-built schedules from the Hermitage test suite. Rows 1 and 2 start with the values 10 and 20.

const database = {
  ...fakeProtocol,
  operations: [{ op: 'txn', label: 'Transaction', by: 'client' as const, takes: [], semantics: 'txn' as const }],
}
const row = (key: string, value: Value): ReplicaEntry => ({
  key,
  value,
  op: `${key}=${JSON.stringify(value)}`,
  state: 'committed',
})

const read = (key: string, value: Value) => ['read', key, value]
const write = (key: string, value: Value) => ['write', key, value]
const commit = (run: FakeRun, id: string, from: number, to: number, response: Value) =>
  run.addOperation({ id, op: 'txn', from, to, response })

const createRun = (): FakeRun => new FakeRun(['db'], { ...database, replica: ({ context }) => copiesOf(context) })
const copiesOf = (context: unknown): readonly ReplicaEntry[] => {
  const { disk } = context as { readonly disk: readonly ReplicaEntry[] }
  return disk.length > 0 ? disk : [row('1', 10), row('2', 20)]
}

const levels = [
  'read-uncommitted',
  'read-committed',
  'repeatable-read',
  'snapshot-isolation',
  'serializable',
  'strict-serializable',
]
const satisfiedLevels = (run: FakeRun): readonly string[] => levels.filter((level) => run.verdict(level).holds === true)

describe('isolation level checkers', () => {
  it('a serial schedule satisfies all levels', () => {
    const run = createRun()
    commit(run, 'T1', 0, 10, [read('1', 10), write('1', 11)])
    run.setCopies(9, 'db', [row('1', 11), row('2', 20)])
    commit(run, 'T2', 20, 30, [read('1', 11)])
    expect(satisfiedLevels(run)).toEqual(levels)
  })

  it('write skew violates serializability but not snapshot isolation', () => {
    const run = createRun()
    const both = [read('1', 10), read('2', 20)]
    commit(run, 'T1', 0, 30, [...both, write('1', 11)])
    run.setCopies(29, 'db', [row('1', 11), row('2', 20)])
    commit(run, 'T2', 1, 31, [...both, write('2', 21)])
    run.setCopies(30, 'db', [row('1', 11), row('2', 21)])
    expect(satisfiedLevels(run)).toEqual(['read-uncommitted', 'read-committed', 'snapshot-isolation'])
    expect(run.verdict('serializable')).toMatchObject({
      at: 31_000,
      why: expect.stringMatching(/^Write skew: /),
      evidence: { operations: ['T2', 'T1'], trace: 4 },
    })
  })

  it('read skew violates snapshot isolation but not read committed', () => {
    const run = createRun()
    commit(run, 'T2', 5, 20, [write('1', 12), write('2', 18)])
    run.setCopies(19, 'db', [row('1', 12), row('2', 18)])
    commit(run, 'T1', 0, 30, [read('1', 10), read('2', 18)])
    expect(satisfiedLevels(run)).toEqual(['read-uncommitted', 'read-committed'])
  })

  it('uses the version order observed on the nodes, even without reads', () => {
    const run = createRun()
    commit(run, 'T1', 0, 30, [write('1', 11), write('2', 21)])
    commit(run, 'T2', 1, 31, [write('1', 12), write('2', 22)])
    run.setCopies(20, 'db', [row('1', 11), row('2', 22)])
    run.setCopies(21, 'db', [row('1', 12), row('2', 21)])
    expect(satisfiedLevels(run)).toEqual([])
  })

  it('a run without transactions satisfies all levels', () => {
    expect(satisfiedLevels(createRun())).toEqual(levels)
  })

  it('detects a dirty read of a rolled-back write while another transaction is open', () => {
    const run = createRun()
    const writes = [write('1', 11)]
    run.addOperation({ id: 'T1', op: 'txn', from: 0, to: 10, outcome: 'failed', response: writes })
    run.addOperation({ id: 'T2', op: 'txn', from: 20 })
    run.addOperation({ id: 'T3', op: 'txn', client: 'c2', from: 30, to: 40, response: [read('1', 11)] })
    expect(satisfiedLevels(run)).toEqual(['read-uncommitted'])
    expect(run.verdict('read-committed').why).toMatch(/^Dirty read: T3 read 11 from 1/)
  })

  it('are not created for a protocol without transactions', () => {
    expect(() => new FakeRun(['n1']).verdict('serializable')).toThrow('no check')
  })
})
