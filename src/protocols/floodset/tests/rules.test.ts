import { expect, test } from 'vitest'
import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import { clusterTestScenario, findViolatedChecks } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import { runToEnd } from './harness.ts'

test.each([
  [4, 2, 36],
  [3, 1, 12],
  [5, 0, 20],
  [7, 3, 168],
])('%i nodes with f = %i send (f + 1)·n(n − 1) = %i messages and decide after round f + 1', (nodes, f, messages) => {
  const { simulation, decisions } = runToEnd({ nodes, knobs: { f } })
  expect(simulation.world()).toMatchObject({ messagesSent: messages, idleSince: (10 + 20 * (f + 1)) * 1000 })
  expect(new Set(decisions)).toEqual(new Set([0]))
})

test('decides the minimum of the inputs', () => {
  expect(runToEnd({ knobs: { inputs: '7, 12, 3, 40' } }).decisions).toEqual([3, 3, 3, 3])
})

test('a message that arrives before its round is not passed on a round early', () => {
  const script: readonly Intervention[] = [{ atMs: 11, do: 'crash', node: 'n1', reaching: ['n2'] }]
  const nodes = ['n1', 'n2', 'n3', 'n4'].map((id) => (id === 'n2' ? { id, clock: { offsetMs: -12 } } : { id }))
  expect(runToEnd({ nodes, script, network: { delayMs: [5, 5] }, knobs: { rounds: 1 } }).decisions).toEqual([
    null,
    0,
    1,
    1,
  ])
})

test('the checks ignore the decision of a Byzantine node', () => {
  const script: readonly Intervention[] = [{ atMs: 1, do: 'byzantine', node: 'n1', strategy: 'silent' }]
  expect(findViolatedChecks(clusterTestScenario(protocol, { script }), protocol)).toEqual([])
})
