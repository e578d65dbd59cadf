import { describe, expect, it } from 'vitest'
import type { RunStepReducer, HandledNodeEvent } from '#engine/simulator/protocol.ts'
import { fakeReplicaEntry, fakeServerNodeState, FakeRun, fakeProtocol } from '../testing/fake-run.ts'

const CHECK = 'no-duplicate-effects'

describe('no-duplicate-effects', () => {
  it('is violated from the event at which one node commits an effect twice', () => {
    const run = new FakeRun(['n1', 'n2'])
    run.addOperation({ id: 'w1', value: 7, from: 5, to: 12 })
    run.setCopies(10, 'n1', ['w1'])
    run.setCopies(20, 'n1', ['w1', 'w2'])
    const second = run.setCopies(30, 'n1', ['w1', 'w2', 'w1'])
    run.setCopies(40, 'n1', ['w1', 'w2'])
    expect(run.verdict(CHECK, run.inputAt(50))).toEqual({
      check: CHECK,
      title: 'At-most-once execution',
      halves: [{ node: 'n1', text: 'executed again', request: 'w1' }],
      holds: false,
      at: 30_000,
      why: 'c1’s append of 7 to k took effect a second time on n1 at 30 ms.',
      evidence: { operations: ['w1'], nodes: ['n1'], trace: second },
    })
  })

  it('reports only the first duplicate', () => {
    const run = new FakeRun(['n1', 'n2'])
    const first = run.setCopies(10, 'n1', ['w1', 'w1'])
    run.setCopies(20, 'n2', ['w2', 'w2'])
    expect(run.verdict(CHECK, run.inputAt(50))).toMatchObject({ at: 10_000, evidence: { trace: first } })
  })

  it('discards cached effects when replaying from an earlier state', () => {
    const reducer = new FakeRun([]).suite.reducers.find(
      ({ id }) => id === 'checks/duplicates',
    ) as RunStepReducer<object>
    const node = (...ops: readonly string[]) => fakeServerNodeState({ disk: ops.map((op) => fakeReplicaEntry(op)) })
    const event: HandledNodeEvent = { at: 0, mono: 0, wall: 0, step: 0, node: 'n1', type: 'store', traceId: 0 }
    const empty = node()
    const one = node('w1')
    const two = node('w1', 'w2')
    const first = reducer.step(reducer.start([empty], { rules: {} }), event, empty, one, { rules: {} })
    reducer.step(first, event, one, two, { rules: {} })
    expect(reducer.step(first, event, one, node('w1', 'w2'), { rules: {} })).toBe(first)
  })

  it('does not count the same write on two nodes as a duplicate', () => {
    const run = new FakeRun(['n1', 'n2'])
    run.setCopies(10, 'n1', ['w1'])
    run.setCopies(20, 'n2', ['w1'])
    expect(run.verdict(CHECK, run.inputAt(50))).toMatchObject({ holds: true })
  })

  it('counts a second copy once it is committed, even without a disk change', () => {
    const run = new FakeRun(['n1'], {
      ...fakeProtocol,
      replica: ({ context }) => {
        const { disk, commit } = context as { readonly disk: readonly string[]; readonly commit: number }
        return disk.map((op, i) => fakeReplicaEntry(op, i < commit ? 'committed' : 'stored'))
      },
    })
    const disk = ['w1', 'w1']
    run.applyEvent(10, 'n1', 'append', { context: { disk, commit: 1 } })
    expect(run.verdict(CHECK, run.inputAt(15))).toMatchObject({ holds: true })
    const commit = run.applyEvent(20, 'n1', 'commit', { context: { disk, commit: 2 } })
    expect(run.verdict(CHECK, run.inputAt(25))).toMatchObject({ holds: false, evidence: { trace: commit } })
  })

  it('ignores a second copy that is truncated before it is committed', () => {
    const run = new FakeRun(['n1'])
    run.setCopies(10, 'n1', ['w1', fakeReplicaEntry('w1', 'stored')])
    run.setCopies(20, 'n1', ['w1'])
    run.setCopies(30, 'n1', ['w1', 'w2'])
    expect(run.verdict(CHECK, run.inputAt(50))).toMatchObject({ holds: true })
  })

  it('does not count copies that reappear after a restart as duplicates', () => {
    const run = new FakeRun(['n1'])
    run.setCopies(10, 'n1', ['w1', 'w2'])
    run.applyEvent(20, 'n1', 'crash', { up: 'down' })
    run.applyEvent(30, 'n1', 'restart', { up: 'up' })
    expect(run.verdict(CHECK, run.inputAt(50))).toMatchObject({ holds: true })
  })
})
