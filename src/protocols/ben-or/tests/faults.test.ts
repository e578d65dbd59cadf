// @module-tag slow
import { expect, test } from 'vitest'
import { defineFaultToleranceTests, type FaultTestOptions } from '#testing/protocols/fault-tolerance-suite.ts'
import { crashAt } from '#testing/protocols/intervention-builders.ts'
import { expectViolationWithoutRule, defineRuleNecessityTests } from '#testing/protocols/rule-necessity-suite.ts'
import { clusterTestScenario } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import type { State } from '../server.ts'

// The faults come within 100 ms, because most runs have decided soon after that.
const withCoins = (...coins: readonly string[]): FaultTestOptions => ({
  protocol,
  checks: ['termination'],
  overrides({ pick, integer }) {
    const [nodes, f] = pick('cluster', [
      [3, 1],
      [3, 1],
      [4, 1],
      [5, 1],
      [5, 2],
    ] as const)
    const inputs = Array.from({ length: nodes }, (_, i) => integer(`input ${i}`, 0, 1)).join(' ')
    return { nodes, knobs: { f, inputs, coin: pick('coin', coins) }, untilMs: 100, endMs: 60_000 }
  },
})

const decidesWithinOneRound: Pick<Parameters<typeof defineFaultToleranceTests>[1], 'assertRun' | 'minAverages'> = {
  assertRun({ world, getMetric }) {
    const rounds = world.nodes.flatMap(({ state }) => (state.context as State).decision?.round ?? [])
    expect(Math.max(...rounds)).toBeLessThanOrEqual(getMetric('decidingRound') + 1)
  },
  minAverages: { rounds: [1.2, ({ getMetric }) => getMetric('decidingRound')] },
}

defineFaultToleranceTests('Ben-Or decides one input despite f crashes', {
  ...withCoins('local', 'local', 'shared'),
  ...decidesWithinOneRound,
})

defineFaultToleranceTests('with a fixed coin it stays safe, and random schedules decide', {
  ...withCoins('fixed'),
  ...decidesWithinOneRound,
})

defineRuleNecessityTests(
  { protocol, overrides: () => ({ nodes: 3, knobs: { coin: 'local', scheduler: 'random' }, untilMs: 100 }) },
  {
    'majority-to-propose': { seed: 9, checkId: 'agreement' },
    'f-plus-one-to-decide': { seed: 71, checkId: 'agreement' },
    'adopt-proposed-value': { seed: 16, checkId: 'agreement' },
  },
)

test('waiting for all nodes blocks after one crash', () => {
  const scenario = clusterTestScenario(protocol, { script: [crashAt(1, 'n3')] })
  expectViolationWithoutRule(scenario, protocol, { 'wait-for-n-minus-f': 'termination' })
})
