import { describe, expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { finish } from '../../../runtime/verdicts.ts'
import { cluster } from '../testing/cluster.ts'
import { NO_ARRIVALS, silenceAt, withInterval } from './accrual.ts'
import { protocol } from './protocol.ts'

test('§IV-B the window forgets its oldest interval', () => {
  const arrivals = [900, 100, 300].reduce((before, each) => withInterval(before, each, 2), NO_ARRIVALS)
  expect(arrivals).toEqual({ intervals: [100, 300], mean: 200, deviation: 100 })
})

test.each([0.5, 1, 2, 2.25, 8, 16])('§IV-A at φ = %f, a later heartbeat has a chance of 10^−φ', (threshold) => {
  const from = silenceAt(threshold, { mean: 0, deviation: 1e6 }) / 1e6
  const width = 0.001
  const tail = Array.from({ length: 6000 }, (_, i) => Math.exp(-((from + (i + 0.5) * width) ** 2) / 2))
  const chance = (tail.reduce((sum, each) => sum + each) * width) / Math.sqrt(2 * Math.PI)
  expect(-Math.log10(chance)).toBeCloseTo(threshold, 1)
})

describe('an accrual detector', () => {
  const measured = (change: Partial<Scenario>) =>
    finish(cluster(protocol, { nodes: 2, knobs: { detector: 'accrual' } }, change), protocol).measures
  /** Just after a heartbeat has arrived. */
  const crash = (atMs: number): Partial<Scenario> => ({ script: [{ atMs, do: 'crash', node: 'n2' }] })

  test('goes by the fixed time until its window is full, and then by the mean and the least deviation', () => {
    expect(measured(crash(1010))['crashDetectedMs']).toBe(600)
    expect(measured(crash(3010))['crashDetectedMs']).toBeCloseTo(200 + 5.612 * 10)
  })

  test('learns to wait where a fixed time is wrong again and again', () => {
    const jitter = (detector: string) =>
      measured({ knobs: { detector, timeoutMs: 250 }, network: { delayMs: [1, 150] }, endMs: 20_000 })
    expect(jitter('timeout')['lateBeatsPct']).toBeGreaterThan(10)
    expect(jitter('accrual')['lateBeatsPct']).toBe(0)
  })
})
