import { expect, it } from 'vitest'
import type { Invariant } from '#engine/simulator/protocol.ts'
import { FakeRun, fakeProtocol } from '../testing/fake-run.ts'

/** An invariant that every event violates, each time with a different message. */
const alwaysBroken: Invariant<number> = {
  id: 'always-broken',
  title: 'Nothing ever happens',
  start: () => 0,
  step: (count, { node }) => ({
    state: count + 1,
    violation: { why: `violation ${count + 1}`, nodes: [node], entries: [`T${count + 1}`] },
  }),
}

it('reports the first violation of an invariant and ignores later ones', () => {
  const run = new FakeRun(['n1', 'n2'], { ...fakeProtocol, invariants: [alwaysBroken] })
  expect(run.verdict('always-broken', run.inputAt(5))).toMatchObject({ holds: true })
  const trace = run.applyEvent(10, 'n2', 'anything')
  run.applyEvent(20, 'n1', 'anything')
  expect(run.verdict('always-broken', run.inputAt(30))).toEqual({
    check: 'always-broken',
    title: 'Nothing ever happens',
    holds: false,
    at: 10_000,
    why: 'violation 1',
    evidence: { nodes: ['n2'], entries: ['T1'], trace },
  })
})

it('tracks resolved and repeated violations while keeping the time of the first', () => {
  /** An invariant that no two nodes have the same context. */
  const allDiffer: Invariant<Readonly<Record<string, string>>> = {
    id: 'all-differ',
    title: 'No two hold the same',
    reportsLatest: true,
    start: () => ({}),
    step(disks, { node }, _before, { context }) {
      const disk = JSON.stringify(context)
      const other = Object.keys(disks).find((id) => id !== node && disks[id] === disk)
      const next = { ...disks, [node]: disk }
      return {
        state: next,
        ...(other !== undefined && { violation: { why: `${other}, ${node}`, nodes: [other, node] } }),
      }
    },
    isResolved: ({ nodes: [a = '', b = ''] }, _before, _after, disks) => disks[a] !== disks[b],
  }
  const run = new FakeRun(['n1', 'n2', 'n3'], { ...fakeProtocol, invariants: [allDiffer] })
  const verdict = () => run.verdict('all-differ', run.inputAt(100))
  for (const [i, node] of ['n1', 'n2', 'n3'].entries()) run.setCopies(i, node, [node])
  run.setCopies(10, 'n2', ['n1'])
  expect(verdict()).toMatchObject({ holds: false, at: 10_000, why: 'n1, n2' })
  run.setCopies(20, 'n2', ['n2'])
  expect(verdict()).toMatchObject({ at: 10_000, until: 20_000 })
  run.setCopies(30, 'n3', ['n2'])
  expect(verdict()).toMatchObject({
    at: 10_000,
    why: 'n1, n2 n2, n3',
    again: { at: 30_000, nodes: ['n2', 'n3'] },
  })
  expect(verdict()).not.toHaveProperty('until')
  run.setCopies(40, 'n3', ['n3'])
  expect(verdict()).toMatchObject({ at: 10_000, until: 40_000 })
  expect(verdict()).not.toHaveProperty('again')
})

it('includes the delivery of the triggering message in the evidence', () => {
  const run = new FakeRun(['n1', 'n2'], { ...fakeProtocol, invariants: [alwaysBroken] })
  const trace = run.applyEvent(10, 'n2', 'heartbeat', {}, 'n1')
  expect(run.verdict('always-broken', run.inputAt(30)).evidence).toMatchObject({ messages: [trace], trace })
})
