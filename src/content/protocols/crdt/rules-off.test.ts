import { expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { finish } from '../../../runtime/verdicts.ts'
import { expectFound } from '../testing/breaks.ts'
import { split } from '../testing/script.ts'
import { protocol } from './protocol.ts'
import { apart, ask, replicas } from './testing/replicas.ts'

/** Every safety rule is there for a reason: the same run with the rule off breaks what it keeps with the rule on. */

function judge(change: Partial<Scenario>, ...rulesOff: string[]) {
  const { verdicts, measures } = finish(replicas({ ...change, rulesOff }), protocol)
  const broken = verdicts.filter(({ holds }) => holds === false).map(({ check }) => check)
  const { ackedLost, leastCount, mostCount } = measures
  return { broken, ackedLost, counts: [leastCount, mostCount] }
}

const workload = ([1, 2, 3] as const).map((who) => ask(100 + who, who, 'increment', 5))

test('`own-entry`: of three numbers the largest stays, and what made the others is forgotten', () => {
  const change = { script: [apart(50), { atMs: 2000, do: 'heal' } as const], workload }
  expect(judge(change)).toEqual({ broken: [], ackedLost: 0, counts: [15, 15] })
  expect(judge(change, 'own-entry')).toEqual({
    broken: ['nothing-is-forgotten', 'acked-writes-survive'],
    ackedLost: 2,
    counts: [5, 5],
  })
  expectFound(replicas(change), protocol, { 'own-entry': 'nothing-is-forgotten' })
})

test('`larger-wins`: what the network brings twice is counted twice', () => {
  const change: Partial<Scenario> = {
    script: [{ atMs: 105, do: 'duplicate', from: 'n1', to: 'n2', type: 'gossip' }],
    workload,
  }
  expect(judge(change)).toEqual({ broken: [], ackedLost: 0, counts: [15, 15] })
  expect(judge(change, 'larger-wins')).toEqual({
    broken: ['same-effects-same-state', 'replicas-converge', 'no-duplicate-effects'],
    ackedLost: 0,
    counts: [15, 20],
  })
  expectFound(replicas(change), protocol, { 'larger-wins': 'same-effects-same-state' })
})

test('what was counted twice is over once whoever counted it has lost it', () => {
  const change: Partial<Scenario> = {
    script: [
      { atMs: 105, do: 'duplicate', from: 'n1', to: 'n2', type: 'gossip' },
      { atMs: 1000, do: 'crash', node: 'n2' },
      { atMs: 1000, do: 'wipe', node: 'n2' },
    ],
    workload,
    rulesOff: ['larger-wins'],
  }
  const { verdicts } = finish(replicas(change), protocol)
  const verdict = verdicts.find(({ check }) => check === 'same-effects-same-state')
  expect(verdict).toMatchObject({ holds: false, until: 1_000_000 })
})

test('`larger-wins`: so is what is sent again because its confirmation was lost', () => {
  const change: Partial<Scenario> = {
    script: [{ atMs: 105, do: 'drop', from: 'n2', to: 'n1', type: 'gossipAck' }],
    workload,
  }
  expect(judge(change).counts).toEqual([15, 15])
  expect(judge(change, 'larger-wins').counts).toEqual([15, 20])
})

test('`fresh-entry`: a wiped replica begins again at nothing, and what it counts is taken for old', () => {
  const change: Partial<Scenario> = {
    knobs: { gossip: 'state' },
    script: [
      { atMs: 1000, do: 'crash', node: 'n1' },
      { atMs: 1000, do: 'wipe', node: 'n1' },
      split(1001, 'n1 c1', 'n2 n3 c2 c3'),
      { atMs: 1002, do: 'restart', node: 'n1' },
      { atMs: 2000, do: 'heal' },
    ],
    workload: [...workload, ask(1500, 1, 'increment', 3)],
  }
  expect(judge(change)).toEqual({ broken: [], ackedLost: 0, counts: [18, 18] })
  expect(judge(change, 'fresh-entry')).toEqual({
    broken: ['nothing-is-forgotten', 'acked-writes-survive'],
    ackedLost: 1,
    counts: [15, 15],
  })
  expectFound(replicas(change), protocol, { 'fresh-entry': 'nothing-is-forgotten' })
})

test('`tombstones`: who has not heard of a removal brings back what was removed', () => {
  const change: Partial<Scenario> = {
    knobs: { gossip: 'state' },
    workload: [ask(100, 1, 'add', 'milk'), ask(1000, 2, 'remove', 'milk')],
  }
  const left = (...rulesOff: string[]) =>
    finish(replicas({ ...change, rulesOff }), protocol).world.nodes.map(({ state: now }) => protocol.view(now).label)
  expect(left().slice(0, 3)).toEqual(['x = {}', 'x = {}', 'x = {}'])
  expect(left('tombstones').slice(0, 3)).toEqual(['x = {milk}', 'x = {milk}', 'x = {milk}'])
  expect(judge(change).broken).toEqual([])
  expect(judge(change, 'tombstones').broken).toEqual(['nothing-is-forgotten'])
  expectFound(replicas(change), protocol, { tombstones: 'nothing-is-forgotten' })
})

test('`repeat-until-confirmed`: who misses the one message never hears of it', () => {
  const change: Partial<Scenario> = {
    script: [{ atMs: 105, do: 'drop', from: 'n1', to: 'n2', type: 'gossip' }],
    workload: [ask(101, 1, 'increment', 5)],
  }
  expect(judge(change)).toEqual({ broken: [], ackedLost: 0, counts: [5, 5] })
  expect(judge(change, 'repeat-until-confirmed')).toEqual({
    broken: ['replicas-converge'],
    ackedLost: 0,
    counts: [5, 5],
  })
  expectFound(replicas(change), protocol, { 'repeat-until-confirmed': 'replicas-converge' })
})
