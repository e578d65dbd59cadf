import { expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { runTestScenario } from '../../../core/engine/testing/test-run.ts'
import { cluster } from '../testing/cluster.ts'
import { protocol } from './protocol.ts'

/** Servers are 10 ms apart, clients 2 ms from each; whoever misses an answer asks again after 100 ms. */
const played = (script: Scenario['script']) => {
  const workload: Scenario['workload'] = [
    ...['a', 'b', 'c'].map((value, i) => ({ atMs: 100 + 200 * i, op: 'append', value, to: 'n1' })),
    ...['n1', 'n2', 'n3'].map((to, i) => ({ atMs: 1000 + 100 * i, op: 'read', to })),
  ]
  const clients = [{ id: 'c1', disk: ['n1'] }]
  const knobs = { clientTimeoutMs: 100, clientRetries: 3 }
  return runTestScenario(cluster(protocol, { clients, knobs, workload, script }), protocol)
}

test('§3.3 the primary chooses the place, and the writer waits for all copies', () => {
  const run = played([])
  expect(run.outcomes().slice(0, 3)).toEqual(['ok@24', 'ok@24', 'ok@24'])
  expect(run.responses().slice(3)).toEqual(['a b c', 'a b c', 'a b c'])
})

test('§3.3 what failed stays where it arrived, and the next attempt stands at a new place', () => {
  const run = played([{ atMs: 290, do: 'drop', from: 'n1', to: 'n3', type: 'put', nth: 1 }])
  expect(run.outcomes()[1]).toBe('ok@124')
  expect(run.responses().slice(3)).toEqual(['a b b c', 'a b b c', 'a – b c'])
})

test('what was only late fills its gap', () => {
  const run = played([{ atMs: 290, do: 'hold', from: 'n1', to: 'n3', type: 'put', nth: 1, forMs: 300 }])
  expect(run.responses().slice(3)).toEqual(['a b b c', 'a b b c', 'a b b c'])
})
