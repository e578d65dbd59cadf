// @module-tag slow
import { expect, test } from 'vitest'
import { runScenarioHeadless } from '#engine/run/verdicts.ts'
import { clusterTestScenario } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'

const workers = Array.from({ length: 256 }, (_, i) => `w${i}`)

/** Returns the percentage that queue when n requests reach n servers before any request finishes. */
function waitedPct(choices: number): number {
  const scenario = clusterTestScenario(protocol, {
    nodes: [
      { id: 'shop', disk: { asks: [workers], workMs: 0 } },
      ...workers.map((id) => ({ id, disk: { workMs: 1000 } })),
    ],
    clients: 0,
    knobs: { balance: 'random', choices, queueMax: 1000, callTimeoutMs: 60_000 },
    workload: [{ every: 1, untilMs: workers.length, node: 'shop', op: 'job', key: 'job' }],
    endMs: 500,
  })
  return runScenarioHeadless(scenario, protocol).measures['besideIdlePct'] ?? NaN
}

test('Mitzenmacher: 1/e of requests queue with one choice, 1 − tanh 1 with two', () => {
  // Three standard deviations are about 6 percentage points.
  expect(Math.abs(waitedPct(1) - 100 / Math.E)).toBeLessThan(6)
  expect(Math.abs(waitedPct(2) - 100 * (1 - Math.tanh(1)))).toBeLessThan(6)
})
