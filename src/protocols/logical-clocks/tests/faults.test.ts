// @module-tag slow
import { defineFaultToleranceTests, type FaultTestOptions } from '#testing/protocols/fault-tolerance-suite.ts'
import { defineRuleNecessityTests } from '#testing/protocols/rule-necessity-suite.ts'
import { protocol } from '../protocol.ts'

const clocks: FaultTestOptions = {
  protocol,
  overrides: () => ({ knobs: { clock: 'both', checkpointing: 'off' } }),
  checks: ['clock-condition', 'strong-clock-condition'],
}

/** Adds crashes to the random faults, because only a restart starts a recovery. */
const recovery = (checkpointing: string): FaultTestOptions => ({
  protocol,
  overrides: ({ integer }) => ({
    knobs: { checkpointing },
    // Each ROLLBACK of a cascade can be held in the network for over a second.
    endMs: 30_000,
    script: ['n1', 'n2'].flatMap((node) => {
      const atMs = integer(node, 500, 1900)
      return [
        { atMs, do: 'crash', node },
        { atMs: atMs + 50, do: 'restart', node },
      ] as const
    }),
  }),
  checks: ['no-orphans', 'no-domino-effect'],
})

defineFaultToleranceTests('the clock conditions hold under random faults', {
  ...clocks,
  minAverages: { 'concurrent pairs': [30, ({ getMetric }) => getMetric('concurrentPairs')] },
})

for (const checkpointing of ['uncoordinated', 'coordinated']) {
  defineFaultToleranceTests(`${checkpointing} checkpointing recovers a consistent state`, {
    ...recovery(checkpointing),
    regressionSeeds: { 1798536623: 'a cascade of held ROLLBACK messages outlasts the faults' },
    minAverages: { 'undone events': [2, ({ getMetric }) => getMetric('undoneEvents')] },
  })
}

defineRuleNecessityTests(clocks, { 'merge-on-receive': { seed: 1, checkId: 'clock-condition' } })
defineRuleNecessityTests(clocks, { 'merge-on-receive': { seed: 1, checkId: 'strong-clock-condition' } })
defineRuleNecessityTests(recovery('uncoordinated'), { 'roll-back-orphans': { seed: 1, checkId: 'no-orphans' } })
