// @module-tag slow
import { describe, test } from 'vitest'
import { defineFaultToleranceTests } from '#testing/protocols/fault-tolerance-suite.ts'
import { expectViolationWithoutRule } from '#testing/protocols/rule-necessity-suite.ts'
import { clusterTestScenario } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import { createGeneralsScenario, traitorTestFault } from './generals-scenario.ts'

const checks = ['lieutenants-agree', 'commander-obeyed', 'lieutenants-decide']
const duringTheRounds = { untilMs: 350, endMs: 500 }

defineFaultToleranceTests('OM(m) satisfies IC1 and IC2 with k ≤ m traitors among more than 2k + m generals', {
  protocol,
  checks,
  overrides({ pick, chance }) {
    const [nodes, m] = pick('size', [
      [4, 1],
      [4, 1],
      [5, 1],
      [5, 2],
      [7, 1],
      [7, 2],
      [7, 2],
    ] as const)
    return {
      ...duringTheRounds,
      nodes,
      knobs: { algorithm: 'oral', m },
      ...(chance('lies', 0.7) && { kinds: ['byzantine'] }),
    }
  },
  minAverages: { attackers: [0.5, ({ getMetric }) => getMetric('attacking')] },
})

defineFaultToleranceTests('SM(m) satisfies IC1 and IC2 with m traitors among any number of generals', {
  protocol,
  checks,
  overrides({ integer, chance }) {
    const m = integer('m', 1, 3)
    const nodes = m + integer('loyal', 2, 3)
    return {
      ...duringTheRounds,
      nodes,
      knobs: { algorithm: 'signed', m },
      ...(chance('lies', 0.7) && { kinds: ['byzantine'] }),
    }
  },
  minAverages: { attackers: [0.3, ({ getMetric }) => getMetric('attacking')] },
})

describe('each safety rule is necessary', () => {
  test('if two of seven generals always say retreat', () => {
    const run = createGeneralsScenario(
      'oral',
      7,
      2,
      traitorTestFault('n6', 'retreat'),
      traitorTestFault('n7', 'retreat'),
    )
    expectViolationWithoutRule(clusterTestScenario(protocol, run), protocol, {
      'majority-at-every-level': 'commander-obeyed',
    })
  })

  test('if a lieutenant tries to relay an order that the commander did not sign', () => {
    const run = createGeneralsScenario('signed', 3, 1, traitorTestFault('n3', 'retreat'))
    expectViolationWithoutRule(clusterTestScenario(protocol, run), protocol, {
      'unforgeable-signatures': 'commander-obeyed',
    })
  })
})
