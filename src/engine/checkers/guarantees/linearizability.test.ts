import { describe, expect, it } from 'vitest'
import { fakeReplicaEntry, FakeRun, fakeProtocol } from '../testing/fake-run.ts'

const CHECK = 'linearizable'
const getVerdict = (run: FakeRun) => run.verdict(CHECK)

describe('linearizable', () => {
  it('reports the first response that no linearization allows', () => {
    const run = new FakeRun(['n1'])
    run.addOperation({ id: 'w1', op: 'write', value: 1, from: 0, to: 10 })
    run.addOperation({ id: 'w2', op: 'write', value: 2, from: 20, to: 30 })
    run.addOperation({ id: 'r1', op: 'read', from: 40, to: 50, response: 1 })
    run.addOperation({ id: 'r2', op: 'read', from: 60, to: 70, response: 2 })
    expect(getVerdict(run)).toEqual({
      check: CHECK,
      title: 'Linearizability',
      holds: false,
      at: 50_000,
      why: 'c1’s read of k returned 1 at 50 ms, but c1’s write of 2 had completed at 30 ms, before that read started, and no client wrote 1 after that.',
      evidence: { operations: ['r1', 'w2', 'w1'], trace: 5 },
    })
  })

  it('lists the culprit first and omits a write that was still open', () => {
    const run = new FakeRun(['n1'])
    run.addOperation({ id: 'w1', op: 'write', value: 1, from: 0, to: 100 })
    run.addOperation({ id: 'r1', op: 'read', from: 20, to: 30, response: 1 })
    run.addOperation({ id: 'r2', op: 'read', from: 40, to: 50, response: null })
    expect(getVerdict(run).evidence.operations).toEqual(['r2', 'r1'])
  })

  it('checks each key independently', () => {
    const run = new FakeRun(['n1'])
    run.addOperation({ id: 'w1', op: 'write', key: 'x', value: 1, from: 0, to: 10 })
    run.addOperation({ id: 'r1', op: 'read', key: 'y', from: 20, to: 30, response: null })
    expect(getVerdict(run).holds).toBe(true)
    run.addOperation({ id: 'r2', op: 'read', key: 'x', from: 40, to: 50, response: null })
    expect(getVerdict(run)).toMatchObject({ holds: false, evidence: { operations: ['r2', 'w1'] } })
  })

  it('allows reading an indeterminate write, but not a failed one', () => {
    const run = new FakeRun(['n1'])
    run.addOperation({ id: 'w1', op: 'write', value: 1, from: 0, to: 10, outcome: 'unknown' })
    run.addOperation({ id: 'r1', op: 'read', from: 20, to: 30, response: 1 })
    expect(getVerdict(run).holds).toBe(true)
    run.addOperation({ id: 'w2', op: 'write', value: 2, from: 40, to: 50, outcome: 'failed' })
    run.addOperation({ id: 'r2', op: 'read', from: 60, to: 70, response: 2 })
    expect(getVerdict(run).holds).toBe(false)
  })

  it('ignores indeterminate reads and writes that are never read', () => {
    const run = new FakeRun(['n1'])
    run.addOperation({ id: 'w1', value: 1, from: 0, to: 10 })
    run.addOperation({ id: 'r1', op: 'read', from: 20, to: 30, outcome: 'unknown' })
    expect(getVerdict(run).holds).toBe(true)
  })

  it('stays within the search limit despite many unobserved indeterminate writes', () => {
    const run = new FakeRun(['n1'])
    for (let i = 0; i < 40; i++) {
      run.addOperation({ id: `w${i}`, op: 'write', value: i, from: i, to: i + 100, outcome: 'unknown' })
    }
    run.addOperation({ id: 'w', op: 'write', value: 'a', from: 200, to: 210 })
    run.addOperation({ id: 'r', op: 'read', from: 220, to: 230, response: null })
    expect(getVerdict(run)).toMatchObject({ holds: false, evidence: { operations: ['r', 'w'] } })
  })

  it('is undecided for a key with mixed types or a list with unknown initial contents', () => {
    const run = new FakeRun(['n1'])
    run.addOperation({ id: 'w1', op: 'write', value: 1, from: 0, to: 10 })
    run.addOperation({ id: 'w2', op: 'append', value: 2, from: 20, to: 30 })
    run.addOperation({ id: 'r1', op: 'read', from: 40, to: 50, response: 1 })
    expect(getVerdict(run)).toMatchObject({ holds: null, why: expect.stringMatching(/a register and a list/) })

    const preloaded = new FakeRun(['n1'], { ...fakeProtocol, replica: () => [fakeReplicaEntry('old')] })
    preloaded.addOperation({ id: 'a1', value: 'new', from: 0, to: 10 })
    preloaded.addOperation({ id: 'r1', op: 'read', from: 40, to: 50, response: ['old', 'new'] })
    expect(getVerdict(preloaded)).toMatchObject({
      holds: null,
      why: expect.stringMatching(/already on disk when the run started/),
    })
  })

  it("infers a preloaded register's initial value from the first read", () => {
    const run = new FakeRun(['n1'], { ...fakeProtocol, replica: () => [fakeReplicaEntry('old')] })
    run.addOperation({ id: 'r1', op: 'read', from: 0, to: 10, response: 'old' })
    expect(getVerdict(run).holds).toBe(true)
    run.addOperation({ id: 'r2', op: 'read', from: 20, to: 30, response: 'older' })
    expect(getVerdict(run)).toMatchObject({ holds: false, evidence: { trace: 3 } })
  })
})
