// @module-tag slow
import { expect } from 'vitest'
import { defineFaultToleranceTests, type FaultTestOptions } from '#testing/protocols/fault-tolerance-suite.ts'
import { crashAndRestart } from '#testing/protocols/intervention-builders.ts'
import { protocol } from '../protocol.ts'

/** Short timeouts cause many view changes. */
const knobs = { commitIntervalMs: 60, viewChangeTimeoutMs: 130, clientTimeoutMs: 120 }
const LAST_WRITE = { do: 'op', client: 'c1', op: 'write', key: 'last', value: 1 } as const

const options: FaultTestOptions = {
  protocol,
  checks: ['linearizable', 'acked-writes-survive', 'replicas-return-to-normal'],
  overrides: ({ pick }) => ({
    knobs: { ...knobs, clientRetries: 4 },
    nodes: pick('size', [3, 3, 4, 5]),
    network: { delayMs: [1, 20], clientDelayMs: [1, 10], duplicatePct: 5 },
    kinds: ['crash', 'crash', 'partition', 'partition', ...protocol.tolerates],
    untilMs: 1000,
    endMs: 2600,
    quietMs: 100,
    script: [
      { atMs: 1000, do: 'heal', all: true },
      { ...LAST_WRITE, atMs: 1900 },
    ],
  }),
}

defineFaultToleranceTests('the guarantees hold with up to f failed replicas, and the service resumes', {
  ...options,
  assertRun: ({ world }) => expect(world.operations.at(-1)?.outcome).toBe('ok'),
  minAverages: { 'view changes': [0.5, ({ getMetric }) => getMetric('viewChanges')] },
})

defineFaultToleranceTests('no committed operation changes, however many replicas crash and recover', {
  protocol,
  checks: ['linearizable'],
  getWaivedChecks: () => ['replicas-return-to-normal'],
  overrides: ({ integer }) => ({
    knobs: { commitIntervalMs: 30, viewChangeTimeoutMs: 60, clientTimeoutMs: 60 },
    nodes: 3,
    kinds: ['partition', 'cut', 'hold', 'timeout', 'duplicate'],
    untilMs: 1000,
    endMs: 1200,
    script: [0, 1, 2, 3].flatMap((i) => {
      const atMs = 250 * i + integer(`crash ${i}`, 1, 150)
      return crashAndRestart(atMs, `n${integer(`node ${i}`, 1, 3)}`, atMs + integer(`restart ${i}`, 1, 20))
    }),
  }),
})
