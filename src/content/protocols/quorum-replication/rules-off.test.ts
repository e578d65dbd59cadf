import { describe, expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario-schema.ts'
import { crashAndRestart } from '../testing/intervention-builders.ts'
import {
  findViolatedChecks,
  clusterTestScenario,
  workloadReadOp,
  workloadWriteOp,
} from '../testing/scenario-builders.ts'
import { protocol } from './protocol.ts'

const violationsWithout = (scenario: Scenario, ...rulesOff: string[]) =>
  findViolatedChecks(scenario, protocol, ...rulesOff)

/** Clients coordinate, with a single writer and majority quorums. */
const knobs = { coordination: 'client', versionsFrom: 'own-count' } as const
/** Link delays that make the reader get replies from n3 first, then n2, then n1. */
const readerLinks = [
  { from: 'c2', to: 'n1', both: true, delayMs: [50, 50] as [number, number] },
  { from: 'c2', to: 'n3', both: true, delayMs: [1, 1] as [number, number] },
]
const createScenario = (overrides: Partial<Scenario>): Scenario =>
  clusterTestScenario(protocol, { knobs, clients: 2 }, overrides)

test('`newest-stays`: a delayed write overwrites a newer one', () => {
  const scenario = createScenario({
    workload: [workloadWriteOp(100, 1), workloadWriteOp(200, 2)],
    script: [{ atMs: 50, do: 'hold', from: 'c1', to: 'n3', type: 'put', forMs: 300 }],
  })
  expect(violationsWithout(scenario)).toEqual([])
  expect(violationsWithout(scenario, 'newest-stays')).toEqual(['versions-never-go-back', 'replicas-converge'])
})

test('`newest-answers`: a read returns the first reply even though it is stale', () => {
  const scenario = createScenario({
    network: { clientDelayMs: [2, 2], links: readerLinks },
    workload: [workloadWriteOp(100, 1), workloadWriteOp(200, 2), workloadReadOp(300, { client: 'c2' })],
    script: [{ atMs: 150, do: 'hold', from: 'c1', to: 'n3', type: 'put', forMs: 500 }],
  })
  expect(violationsWithout(scenario)).toEqual([])
  expect(violationsWithout(scenario, 'newest-answers')).toEqual(['quorums-meet', 'linearizable'])
})

test('`count-replicas-once`: a duplicated ack counts as two replicas', () => {
  const scenario = createScenario({
    network: { clientDelayMs: [2, 2], links: readerLinks },
    workload: [workloadWriteOp(100, 1), workloadWriteOp(200, 2), workloadReadOp(300, { client: 'c2' })],
    script: [
      { atMs: 150, do: 'hold', from: 'c1', to: 'n2', type: 'put', forMs: 500 },
      { atMs: 150, do: 'hold', from: 'c1', to: 'n3', type: 'put', forMs: 500 },
      { atMs: 150, do: 'duplicate', from: 'n1', to: 'c1', type: 'kept' },
    ],
  })
  expect(violationsWithout(scenario)).toEqual([])
  expect(violationsWithout(scenario, 'count-replicas-once')).toEqual(['quorums-meet', 'linearizable'])
})

test('`stored-before-ack`: a replica loses an acknowledged write in a crash', () => {
  const scenario = createScenario({
    network: { clientDelayMs: [2, 2], links: readerLinks },
    workload: [workloadWriteOp(100, 1), workloadWriteOp(200, 2), workloadReadOp(300, { client: 'c2' })],
    script: [
      { atMs: 150, do: 'hold', from: 'c1', to: 'n3', type: 'put', forMs: 500 },
      ...crashAndRestart(250, 'n2', 260),
    ],
  })
  expect(violationsWithout(scenario)).toEqual([])
  expect(violationsWithout(scenario, 'stored-before-ack')).toContain('quorums-meet')
})

describe('`serve-once`: a duplicated request', () => {
  const scenario = clusterTestScenario(protocol, {
    workload: [workloadWriteOp(100, 1), workloadWriteOp(200, 2), workloadReadOp(500)],
    script: [
      { atMs: 100, do: 'duplicate', from: 'c1', to: 'n1', type: 'request' },
      { atMs: 100, do: 'hold', from: 'c1', to: 'n1', sentAtMs: 100, type: 'request', copy: 1, forMs: 200 },
    ],
  })

  test('is executed once', () => expect(violationsWithout(scenario)).toEqual([]))
  test('overwrites a newer value if the rule is off', () => {
    expect(violationsWithout(scenario, 'serve-once')).toContain('linearizable')
  })
})
