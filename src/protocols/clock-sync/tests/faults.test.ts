// @module-tag slow
import { defineFaultToleranceTests, type FaultTestOptions } from '#testing/protocols/fault-tolerance-suite.ts'
import { defineRuleNecessityTests } from '#testing/protocols/rule-necessity-suite.ts'
import { protocol } from '../protocol.ts'

/** Clocks that start wrong and drift. The last one is far off. */
const getOptions = (algorithm: string): FaultTestOptions => ({
  protocol,
  overrides({ pick, integer }) {
    const size = pick('size', [2, 3, 4, 5])
    const maxDriftPpm = pick('max drift', [0, 200, 100_000])
    return {
      nodes: Array.from({ length: size }, (_, i) => ({
        id: `n${i + 1}`,
        clock: {
          offsetMs: integer(`offset ${i}`, -20, 20) + (i === size - 1 ? 2000 : 0),
          driftPpm: integer(`drift ${i}`, 0, 2 * maxDriftPpm) - maxDriftPpm,
        },
      })),
      knobs: {
        algorithm,
        maxDriftPpm,
        minDelayMs: pick('min delay', [0, 1]),
        minResponseDelayMs: pick('min response delay', [0, 1]),
        processingMs: pick('processing', [0, 8]),
        pollMs: pick('poll', [0, 700]),
        slewPpm: pick('slew', [500, 500_000]),
        timeoutMs: 200,
      },
    }
  },
})

for (const algorithm of ['cristian', 'ntp', 'berkeley']) {
  defineFaultToleranceTests(`${algorithm}: the error stays within its bound under random faults`, {
    ...getOptions(algorithm),
    minAverages: { synchronizations: [2, ({ getMetric }) => getMetric('synchronizations')] },
  })
}

defineRuleNecessityTests(getOptions('cristian'), { 'half-round-trip': { seed: 1, checkId: 'error-within-bound' } })
defineRuleNecessityTests(getOptions('ntp'), { 'best-sample': { seed: 1, checkId: 'best-sample-accuracy' } })
defineRuleNecessityTests(getOptions('berkeley'), { 'discard-outliers': { seed: 2, checkId: 'average-near-majority' } })
