import { expect, test } from 'vitest'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { runTestScenario } from '#engine/simulator/testing/test-run.ts'
import { clusterTestScenario } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'

/** Runs three appends and three reads. Delays are 10 ms between servers and 2 ms to clients; retries take 100 ms. */
const runAppends = (script: Scenario['script']) => {
  const workload: Scenario['workload'] = [
    ...['a', 'b', 'c'].map((value, i) => ({ atMs: 100 + 200 * i, op: 'append', value, to: 'n1' })),
    ...['n1', 'n2', 'n3'].map((to, i) => ({ atMs: 1000 + 100 * i, op: 'read', to })),
  ]
  const clients = [{ id: 'c1', disk: ['n1'] }]
  const knobs = { clientTimeoutMs: 100, clientRetries: 3 }
  return runTestScenario(clusterTestScenario(protocol, { clients, knobs, workload, script }), protocol)
}

test('§3.3 the primary picks the offset and acknowledges once all replicas have the record', () => {
  const run = runAppends([])
  expect(run.outcomes().slice(0, 3)).toEqual(['ok@24', 'ok@24', 'ok@24'])
  expect(run.responses().slice(3)).toEqual(['a b c', 'a b c', 'a b c'])
})

test('§3.3 a retry gets a new offset, which leaves duplicates and a gap', () => {
  const run = runAppends([{ atMs: 290, do: 'drop', from: 'n1', to: 'n3', type: 'put', nth: 1 }])
  expect(run.outcomes()[1]).toBe('ok@124')
  expect(run.responses().slice(3)).toEqual(['a b b c', 'a b b c', 'a – b c'])
})

test('a delayed record fills its gap', () => {
  const run = runAppends([{ atMs: 290, do: 'hold', from: 'n1', to: 'n3', type: 'put', nth: 1, forMs: 300 }])
  expect(run.responses().slice(3)).toEqual(['a b b c', 'a b b c', 'a b b c'])
})
