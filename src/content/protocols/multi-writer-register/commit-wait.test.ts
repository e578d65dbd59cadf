import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { runScenarioHeadless } from '../../../runtime/verdicts.ts'
import { crashAndRestart } from '../testing/intervention-builders.ts'
import { protocol } from './protocol.ts'
import { multiWriterTestScenario, runMultiWriterScenario, multiWriterWriteOp } from './testing/scenarios.ts'

/** Tests of commit wait (Corbett et al. 2012, Spanner, §4.1.2). */

const skews = (...offsets: readonly number[]) =>
  offsets.map((offsetMs, i) => ({ atMs: 50, do: 'skew', node: `n${i + 1}`, offsetMs }) as const)

describe('commit wait', () => {
  test('stores a write immediately and acknowledges it after the wait', () => {
    const overrides = { knobs: { waitOutMs: 300 }, workload: [multiWriterWriteOp(1000, 'n1', 'red')] }
    expect(runMultiWriterScenario(overrides).versions('n1', 1050)).toHaveLength(1)
    expect(
      runScenarioHeadless(multiWriterTestScenario(overrides), protocol).measures['ackLatencyMs'],
    ).toBeGreaterThanOrEqual(300)
  })

  test('does not acknowledge a retry early, and restarts the wait after a crash', () => {
    const ackLatencyMs = (script: readonly Intervention[]) =>
      runScenarioHeadless(
        multiWriterTestScenario({
          nodes: 1,
          knobs: { waitOutMs: 900, clientTimeoutMs: 400, clientRetries: 5 },
          workload: [multiWriterWriteOp(1000, 'n1', 'red')],
          script,
        }),
        protocol,
      ).measures['ackLatencyMs'] ?? 0
    expect(ackLatencyMs([])).toBeGreaterThanOrEqual(900)
    const outage = crashAndRestart(1500, 'n1', 1550)
    expect(ackLatencyMs(outage)).toBeGreaterThanOrEqual(1400)
  })

  const countLost = (waitOutMs: number, offset1: number, offset2: number) => {
    const workload = [
      multiWriterWriteOp(1000, 'n1', 'first'),
      multiWriterWriteOp(1000, 'n2', 'second', { client: 'c1' }),
    ]
    const script = skews(offset1, offset2)
    return runScenarioHeadless(multiWriterTestScenario({ knobs: { waitOutMs }, workload, script }), protocol).measures[
      'ackedLost'
    ]
  }

  test('loses no later write if the wait is twice the clock error', () => {
    fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 400 }).chain((errorMs) => {
          const offset = fc.integer({ min: -errorMs, max: errorMs })
          return fc.tuple(fc.constant(errorMs), offset, offset)
        }),
        ([errorMs, offset1, offset2]) => countLost(2 * errorMs, offset1, offset2) === 0,
      ),
      { numRuns: 60 },
    )
    expect(countLost(200, 200, -200)).toBe(1)
  })
})
