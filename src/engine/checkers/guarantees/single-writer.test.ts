import { describe, expect, it } from 'vitest'
import { fakeFollowerState, fakeLeaderState, FakeRun, fakeProtocol } from '../testing/fake-run.ts'

const CHECK = 'one-writer-at-once'

describe('one-writer-at-once', () => {
  it('is violated once a second node accepts writes, even after the overlap ends', () => {
    const run = new FakeRun(['n1', 'n2'])
    run.applyEvent(10, 'n1', 'elected', { leaf: fakeLeaderState })
    const second = run.applyEvent(20, 'n2', 'elected', { leaf: fakeLeaderState })
    expect(run.verdict(CHECK, run.inputAt(25)).why).toBe('n1 and n2 have both been able to accept writes since 20 ms.')
    run.applyEvent(30, 'n1', 'stepDown', { leaf: fakeFollowerState })
    run.applyEvent(40, 'n2', 'stepDown', { leaf: fakeFollowerState })
    expect(run.verdict(CHECK, run.inputAt(50))).toEqual({
      check: CHECK,
      title: 'Single writer: no split brain',
      halves: ['n1', 'n2'].map((node) => ({ node, text: 'could accept writes' })),
      holds: false,
      at: 20_000,
      until: 30_000,
      why: 'n1 and n2 were both able to accept writes from 20 ms to 30 ms.',
      evidence: { nodes: ['n1', 'n2'], trace: second },
    })
  })

  it('reports later conflicts, including one that remains among three writers', () => {
    const run = new FakeRun(['n1', 'n2', 'n3'])
    for (const [i, node] of ['n1', 'n2', 'n3'].entries())
      run.applyEvent(10 * i, node, 'elected', { leaf: fakeLeaderState })
    run.applyEvent(30, 'n1', 'stepDown', { leaf: fakeFollowerState })
    const two = run.verdict(CHECK, run.inputAt(35))
    expect(two).toMatchObject({ at: 10_000, again: { at: 20_000, nodes: ['n2', 'n3'] } })
    expect(two.why).toBe(
      'n1 and n2 were both able to accept writes from 10 ms to 30 ms. n2 and n3 have both been able to accept writes since 20 ms.',
    )
    run.applyEvent(40, 'n2', 'stepDown', { leaf: fakeFollowerState })
    expect(run.verdict(CHECK, run.inputAt(45))).toMatchObject({ at: 10_000, until: 40_000 })
    run.applyEvent(50, 'n1', 'elected', { leaf: fakeLeaderState })
    expect(run.verdict(CHECK, run.inputAt(55))).toMatchObject({
      at: 10_000,
      again: { at: 50_000, nodes: ['n3', 'n1'] },
    })
  })

  it('uses the protocol’s leader title, even if nothing was written', () => {
    const run = new FakeRun(['n1', 'n2'], { ...fakeProtocol, leaderTitle: 'primary' })
    run.applyEvent(10, 'n1', 'elected', { leaf: fakeLeaderState })
    run.applyEvent(20, 'n2', 'elected', { leaf: fakeLeaderState })
    expect(run.verdict(CHECK, run.inputAt(50)).why).toBe('n1 and n2 have both been primary since 20 ms.')
  })

  it('allows successive writers, and a new writer while the old one is down or paused', () => {
    const run = new FakeRun(['n1', 'n2', 'n3'])
    run.applyEvent(10, 'n1', 'elected', { leaf: fakeLeaderState })
    run.applyEvent(20, 'n1', 'stepDown', { leaf: fakeFollowerState })
    run.applyEvent(30, 'n2', 'elected', { leaf: fakeLeaderState })
    run.applyEvent(40, 'n2', 'crash', { up: 'down', leaf: fakeFollowerState })
    run.applyEvent(50, 'n1', 'elected', { leaf: fakeLeaderState })
    run.applyEvent(60, 'n1', 'pause', { up: 'paused' })
    run.applyEvent(70, 'n3', 'elected', { leaf: fakeLeaderState })
    expect(run.verdict(CHECK, run.inputAt(80))).toMatchObject({ holds: true })
    run.applyEvent(90, 'n1', 'resume', { up: 'up' })
    expect(run.verdict(CHECK, run.inputAt(99))).toMatchObject({ holds: false, at: 90_000 })
  })

  it('uses the protocol’s `acceptsWrites` rather than the leader role', () => {
    const run = new FakeRun(['n1', 'n2'], {
      ...fakeProtocol,
      acceptsWrites: ({ context }) => (context as { alone?: boolean }).alone === true,
    })
    run.applyEvent(10, 'n1', 'elected', { leaf: fakeLeaderState })
    run.applyEvent(20, 'n2', 'elected', { leaf: fakeLeaderState })
    expect(run.verdict(CHECK, run.inputAt(30))).toMatchObject({ holds: true })
    run.applyEvent(40, 'n1', 'set', { context: { disk: [], alone: true } })
    run.applyEvent(50, 'n2', 'set', { context: { disk: [], alone: true } })
    expect(run.verdict(CHECK, run.inputAt(60))).toMatchObject({ holds: false, at: 50_000 })
  })

  it('counts a group as a writer only while all its members agree on it', () => {
    const run = new FakeRun(['n1', 'n2', 'n3'], {
      ...fakeProtocol,
      acceptsWrites: ({ context }) => (context as { group?: string[] }).group ?? false,
    })
    const join = (atMs: number, id: string, ...group: string[]) =>
      run.applyEvent(atMs, id, 'set', { context: { disk: [], group } })

    for (const id of ['n1', 'n2', 'n3']) join(10, id, 'n1', 'n2', 'n3')
    join(20, 'n2', 'n2')
    join(30, 'n1', 'n1', 'n3')
    expect(run.verdict(CHECK, run.inputAt(35))).toMatchObject({ holds: true })

    join(40, 'n3', 'n1', 'n3')
    expect(run.verdict(CHECK, run.inputAt(45))).toMatchObject({ holds: false, at: 40_000 })
  })
})
