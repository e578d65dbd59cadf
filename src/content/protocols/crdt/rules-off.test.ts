import { expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario-schema.ts'
import { runScenarioHeadless } from '../../../runtime/verdicts.ts'
import { expectViolationWithoutRule } from '../testing/safety-rule-suite.ts'
import { partitionNetworkAt } from '../testing/intervention-builders.ts'
import { protocol } from './protocol.ts'
import { isolateReplicasAt, clientOpAtReplica, crdtTestScenario } from './testing/scenarios.ts'

function runWithout(overrides: Partial<Scenario>, ...rulesOff: string[]) {
  const { verdicts, measures } = runScenarioHeadless(crdtTestScenario({ ...overrides, rulesOff }), protocol)
  const violated = verdicts.filter(({ holds }) => holds === false).map(({ check: checkId }) => checkId)
  const { ackedLost, leastCount, mostCount } = measures
  return { violated, ackedLost, counts: [leastCount, mostCount] }
}

const workload = ([1, 2, 3] as const).map((index) => clientOpAtReplica(100 + index, index, 'increment', 5))

test('`own-entry`: a shared counter entry keeps only the maximum and loses increments', () => {
  const overrides = { script: [isolateReplicasAt(50), { atMs: 2000, do: 'heal' } as const], workload }
  expect(runWithout(overrides)).toEqual({ violated: [], ackedLost: 0, counts: [15, 15] })
  expect(runWithout(overrides, 'own-entry')).toEqual({
    violated: ['nothing-is-forgotten', 'acked-writes-survive'],
    ackedLost: 2,
    counts: [5, 5],
  })
  expectViolationWithoutRule(crdtTestScenario(overrides), protocol, { 'own-entry': 'nothing-is-forgotten' })
})

test('`larger-wins`: a duplicated message is counted twice', () => {
  const overrides: Partial<Scenario> = {
    script: [{ atMs: 105, do: 'duplicate', from: 'n1', to: 'n2', type: 'gossip' }],
    workload,
  }
  expect(runWithout(overrides)).toEqual({ violated: [], ackedLost: 0, counts: [15, 15] })
  expect(runWithout(overrides, 'larger-wins')).toEqual({
    violated: ['same-effects-same-state', 'replicas-converge', 'no-duplicate-effects'],
    ackedLost: 0,
    counts: [15, 20],
  })
  expectViolationWithoutRule(crdtTestScenario(overrides), protocol, { 'larger-wins': 'same-effects-same-state' })
})

test('a double-counting violation ends when the affected replica is wiped', () => {
  const overrides: Partial<Scenario> = {
    script: [
      { atMs: 105, do: 'duplicate', from: 'n1', to: 'n2', type: 'gossip' },
      { atMs: 1000, do: 'crash', node: 'n2' },
      { atMs: 1000, do: 'wipe', node: 'n2' },
    ],
    workload,
    rulesOff: ['larger-wins'],
  }
  const { verdicts } = runScenarioHeadless(crdtTestScenario(overrides), protocol)
  const verdict = verdicts.find(({ check }) => check === 'same-effects-same-state')
  expect(verdict).toMatchObject({ holds: false, until: 1_000_000 })
})

test('`larger-wins`: a delta that is resent after a lost ack is counted twice', () => {
  const overrides: Partial<Scenario> = {
    script: [{ atMs: 105, do: 'drop', from: 'n2', to: 'n1', type: 'gossipAck' }],
    workload,
  }
  expect(runWithout(overrides).counts).toEqual([15, 15])
  expect(runWithout(overrides, 'larger-wins').counts).toEqual([15, 20])
})

test('`fresh-entry`: a wiped replica reuses its entry and loses new increments', () => {
  const overrides: Partial<Scenario> = {
    knobs: { gossip: 'state' },
    script: [
      { atMs: 1000, do: 'crash', node: 'n1' },
      { atMs: 1000, do: 'wipe', node: 'n1' },
      partitionNetworkAt(1001, 'n1 c1', 'n2 n3 c2 c3'),
      { atMs: 1002, do: 'restart', node: 'n1' },
      { atMs: 2000, do: 'heal' },
    ],
    workload: [...workload, clientOpAtReplica(1500, 1, 'increment', 3)],
  }
  expect(runWithout(overrides)).toEqual({ violated: [], ackedLost: 0, counts: [18, 18] })
  expect(runWithout(overrides, 'fresh-entry')).toEqual({
    violated: ['nothing-is-forgotten', 'acked-writes-survive'],
    ackedLost: 1,
    counts: [15, 15],
  })
  expectViolationWithoutRule(crdtTestScenario(overrides), protocol, { 'fresh-entry': 'nothing-is-forgotten' })
})

test('`tombstones`: a replica that missed a removal resurrects the element', () => {
  const overrides: Partial<Scenario> = {
    knobs: { gossip: 'state' },
    workload: [clientOpAtReplica(100, 1, 'add', 'milk'), clientOpAtReplica(1000, 2, 'remove', 'milk')],
  }
  const labels = (...rulesOff: string[]) =>
    runScenarioHeadless(crdtTestScenario({ ...overrides, rulesOff }), protocol).world.nodes.map(
      ({ state }) => protocol.view(state).label,
    )
  expect(labels().slice(0, 3)).toEqual(['x = {}', 'x = {}', 'x = {}'])
  expect(labels('tombstones').slice(0, 3)).toEqual(['x = {milk}', 'x = {milk}', 'x = {milk}'])
  expect(runWithout(overrides).violated).toEqual([])
  expect(runWithout(overrides, 'tombstones').violated).toEqual(['nothing-is-forgotten'])
  expectViolationWithoutRule(crdtTestScenario(overrides), protocol, { tombstones: 'nothing-is-forgotten' })
})

test('`repeat-until-confirmed`: a replica that misses one message never converges', () => {
  const overrides: Partial<Scenario> = {
    script: [{ atMs: 105, do: 'drop', from: 'n1', to: 'n2', type: 'gossip' }],
    workload: [clientOpAtReplica(101, 1, 'increment', 5)],
  }
  expect(runWithout(overrides)).toEqual({ violated: [], ackedLost: 0, counts: [5, 5] })
  expect(runWithout(overrides, 'repeat-until-confirmed')).toEqual({
    violated: ['replicas-converge'],
    ackedLost: 0,
    counts: [5, 5],
  })
  expectViolationWithoutRule(crdtTestScenario(overrides), protocol, { 'repeat-until-confirmed': 'replicas-converge' })
})
