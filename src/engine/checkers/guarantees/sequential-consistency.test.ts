import { describe, expect, it } from 'vitest'
import type { CheckerInput } from '../checker.ts'
import { fakeReplicaEntry, FakeRun, fakeProtocol } from '../testing/fake-run.ts'

const CHECK = 'sequential'
const getVerdict = (run: FakeRun, input: CheckerInput = run.inputAt(9000)) => run.verdict(CHECK, input)

function twoReaders(): FakeRun {
  const run = new FakeRun(['n1'])
  run.addOperation({ id: 'w1', op: 'write', value: 1, from: 0, to: 10 })
  run.addOperation({ id: 'w2', client: 'c2', op: 'write', value: 2, from: 5, to: 15 })
  run.addOperation({ id: 'r1', client: 'c3', op: 'read', from: 20, to: 30, response: 1 })
  run.addOperation({ id: 'r2', client: 'c3', op: 'read', from: 40, to: 50, response: 2 })
  run.addOperation({ id: 'r3', client: 'c4', op: 'read', from: 20, to: 35, response: 2 })
  run.addOperation({ id: 'r4', client: 'c4', op: 'read', from: 40, to: 60, response: 1 })
  return run
}

describe('sequential', () => {
  it('allows a stale read, which is not linearizable', () => {
    const run = new FakeRun(['n1'])
    run.addOperation({ id: 'w1', op: 'write', value: 1, from: 0, to: 10 })
    run.addOperation({ id: 'r1', client: 'c2', op: 'read', from: 20, to: 30, response: null })
    expect(run.verdict('linearizable', run.inputAt(9000)).holds).toBe(false)
    expect(getVerdict(run).holds).toBe(true)
  })

  it('reports the time of the violation and the conflicting reads', () => {
    expect(getVerdict(twoReaders())).toEqual({
      check: CHECK,
      title: 'Sequential consistency',
      holds: false,
      at: 60_000,
      why: 'No valid order of the operations respects each client’s program order: c1’s write of 1 to k must precede c2’s write of 2 to k (as c3’s read of k = 2 shows), which must precede c1’s write of 1 to k (as c4’s read of k = 1 shows).',
      evidence: { operations: ['w1', 'w2', 'r1', 'r2', 'r3', 'r4'], trace: 11 },
    })
  })

  it('keeps a violation as the run continues, but not for an earlier time', () => {
    const run = twoReaders()
    const early: CheckerInput = { ...run.inputAt(9000), operations: run.inputAt(9000).operations.slice(0, 5) }
    const violation = getVerdict(run)
    run.addOperation({ id: 'w3', op: 'write', value: 3, from: 70, to: 80 })
    expect(getVerdict(run)).toEqual(violation)
    expect(getVerdict(run, early).holds).toBe(true)
    expect(getVerdict(run)).toEqual(violation)
  })

  it('is undecided for transactions', () => {
    const txn = { op: 'txn', label: '', by: 'client', takes: ['value'], semantics: 'txn' } as const
    const operations = [...fakeProtocol.operations, txn]
    const run = new FakeRun(['n1'], { ...fakeProtocol, operations })
    run.addOperation({ id: 't1', op: 'txn', value: [['r', 'x', null]], from: 0, to: 10, response: [['r', 'x', 1]] })
    expect(getVerdict(run)).toMatchObject({ holds: null, why: expect.stringMatching(/isolation/) })
  })

  it('allows reading initial data', () => {
    const run = new FakeRun(['n1'], { ...fakeProtocol, replica: () => [fakeReplicaEntry('old')] })
    run.addOperation({ id: 'r1', op: 'read', from: 40, to: 50, response: 'old' })
    expect(getVerdict(run).holds).toBe(true)
    run.addOperation({ id: 'r2', op: 'read', from: 60, to: 70, response: 'new' })
    expect(getVerdict(run)).toMatchObject({ holds: false, at: 70_000 })
  })
})
