import { expect, it } from 'vitest'
import type { Invariant } from '../engine/protocol.ts'
import { copy, Story, storyProtocol } from './testing/story.ts'

/** Broken by every event, each time for another reason. */
const alwaysBroken: Invariant<number> = {
  id: 'always-broken',
  title: 'Nothing ever happens',
  start: () => 0,
  step: (h, { node }) => ({
    state: h + 1,
    violation: { why: `violation ${h + 1}`, nodes: [node], entries: [`T${h + 1}`] },
  }),
}

it('an invariant keeps its first violation, whatever comes after it', () => {
  const story = new Story(['n1', 'n2'], { ...storyProtocol, invariants: [alwaysBroken] })
  expect(story.verdict('always-broken', story.facts(5))).toMatchObject({ holds: true })
  const trace = story.happens(10, 'n2', 'anything')
  story.happens(20, 'n1', 'anything')
  expect(story.verdict('always-broken', story.facts(30))).toEqual({
    check: 'always-broken',
    title: 'Nothing ever happens',
    holds: false,
    at: 10_000,
    why: 'violation 1',
    evidence: { nodes: ['n2'], entries: ['T1'], trace },
  })
})

it('what is over may be broken again by others: the first stays the first', () => {
  /** No two hold the same. */
  const allDiffer: Invariant<Readonly<Record<string, string>>> = {
    id: 'all-differ',
    title: 'No two hold the same',
    reportsLatest: true,
    start: () => ({}),
    step(h, { node }, _before, { context }) {
      const own = JSON.stringify(context)
      const other = Object.keys(h).find((id) => id !== node && h[id] === own)
      const next = { ...h, [node]: own }
      return {
        state: next,
        ...(other !== undefined && { violation: { why: `${other}, ${node}`, nodes: [other, node] } }),
      }
    },
    isResolved: ({ nodes: [one = '', other = ''] }, _before, _after, h) => h[one] !== h[other],
  }
  const story = new Story(['n1', 'n2', 'n3'], { ...storyProtocol, invariants: [allDiffer] })
  const verdict = () => story.verdict('all-differ', story.facts(100))
  for (const [i, node] of ['n1', 'n2', 'n3'].entries()) story.holds(i, node, [copy(node)])
  story.holds(10, 'n2', [copy('n1')])
  expect(verdict()).toMatchObject({ holds: false, at: 10_000, why: 'n1, n2' })
  story.holds(20, 'n2', [copy('n2')])
  expect(verdict()).toMatchObject({ at: 10_000, until: 20_000 })
  story.holds(30, 'n3', [copy('n2')])
  expect(verdict()).toMatchObject({
    at: 10_000,
    why: 'n1, n2 n2, n3',
    again: { at: 30_000, nodes: ['n2', 'n3'] },
  })
  expect(verdict()).not.toHaveProperty('until')
  story.holds(40, 'n3', [copy('n3')])
  expect(verdict()).toMatchObject({ at: 10_000, until: 40_000 })
  expect(verdict()).not.toHaveProperty('again')
})

it('a violation that came with a message names its delivery', () => {
  const story = new Story(['n1', 'n2'], { ...storyProtocol, invariants: [alwaysBroken] })
  const trace = story.happens(10, 'n2', 'heartbeat', {}, 'n1')
  expect(story.verdict('always-broken', story.facts(30)).evidence).toMatchObject({ messages: [trace], trace })
})
