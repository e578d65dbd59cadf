import { test } from 'vitest'
import { defineFaultToleranceTests } from '#testing/protocols/fault-tolerance-suite.ts'
import { expectViolationWithoutRule } from '#testing/protocols/rule-necessity-suite.ts'
import { clusterTestScenario } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'

defineFaultToleranceTests('FloodSet decides one input despite f crashes', {
  protocol,
  checks: ['termination'],
  overrides({ integer }) {
    const f = integer('f', 1, 3)
    const nodes = f + integer('survivors', 1, 3)
    const inputs = Array.from({ length: nodes }, (_, i) => integer(`input ${i}`, 0, 9)).join(' ')
    return { nodes, knobs: { f, inputs }, untilMs: 20 * (f + 2) }
  },
})

test('a chain of f crashes needs f + 1 rounds', () => {
  const script = [
    { atMs: 15, do: 'crash', node: 'n1', reaching: ['n2'] },
    { atMs: 35, do: 'crash', node: 'n2', reaching: ['n3'] },
  ] as const
  expectViolationWithoutRule(clusterTestScenario(protocol, { script }), protocol, { 'f-plus-one-rounds': 'agreement' })
})

test('one slow node breaks agreement without a crash', () => {
  expectViolationWithoutRule(clusterTestScenario(protocol), protocol, { 'synchronous-rounds': 'agreement' })
})
