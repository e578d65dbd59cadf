// @module-tag slow
import { describe, test } from 'vitest'
import { defineFaultToleranceTests } from '#testing/protocols/fault-tolerance-suite.ts'
import { expectViolationWithoutRule } from '#testing/protocols/rule-necessity-suite.ts'
import { clusterTestScenario } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import { createMiningScenario, mineBlocksInTurn, startMinerAttackAt } from './mining-runs.ts'

// The last 50 block intervals have no new faults or payments, so every payment is accepted with near certainty.
defineFaultToleranceTests('honest miners keep valid chains and accept payments despite a minority of attackers', {
  protocol,
  checks: ['payments-accepted'],
  overrides: ({ pick }) => ({ knobs: { gamma: pick('gamma', [0, 0.5, 1]) }, untilMs: 1000, endMs: 6000 }),
  minAverages: { blocks: [25, ({ getMetric }) => getMetric('chainHeight')] },
})

defineFaultToleranceTests('chains stay valid under partitions, lost messages and lost disks', {
  protocol,
  overrides: () => ({
    kinds: ['byzantine', 'partition', 'lossy', 'hold', 'pause', 'crash', 'wipe', 'noFsync', 'diskFull', 'timeout'],
    endMs: 3000,
  }),
})

describe('each safety rule is necessary', () => {
  test('if an attacker mines an invalid block', () => {
    const run = createMiningScenario({}, startMinerAttackAt(0, 'invalid-blocks'), mineBlocksInTurn(50, 'AB'))
    expectViolationWithoutRule(clusterTestScenario(protocol, run), protocol, {
      'validate-blocks': 'no-coin-spent-twice',
    })
  })

  test('if two miners find a block at almost the same time', () => {
    const run = createMiningScenario({}, mineBlocksInTurn(50, 'AA'), mineBlocksInTurn(55, 'B'))
    expectViolationWithoutRule(clusterTestScenario(protocol, run), protocol, { 'longest-chain': 'forks-resolve' })
  })
})
