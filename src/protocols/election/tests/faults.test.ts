// @module-tag slow
import { describe, test } from 'vitest'
import { defineFaultToleranceTests } from '#testing/protocols/fault-tolerance-suite.ts'
import { crashAt } from '#testing/protocols/intervention-builders.ts'
import { expectViolationWithoutRule } from '#testing/protocols/rule-necessity-suite.ts'
import { clusterTestScenario } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import { createElectionScenario, electCommandsAt, suspectCoordinatorAt } from './election-scenario.ts'

defineFaultToleranceTests('Chang–Roberts elects the highest id, however messages are delayed', {
  protocol,
  checks: ['election-terminates'],
  overrides: ({ chance }) => ({
    knobs: { algorithm: 'chang-roberts', skipCrashed: chance('skips', 0.2) },
    endMs: 30_000,
  }),
  minAverages: { 'ELECTED messages': [3, ({ getMetric }) => getMetric('electedMessages')] },
})

// The faults come within 300 ms, so that many of them hit a running election.
defineFaultToleranceTests('the bully algorithm elects the highest live id despite crashes and restarts', {
  protocol,
  checks: ['election-terminates'],
  overrides: ({ pick }) => ({
    knobs: { algorithm: 'bully', heartbeatMs: 50 },
    kinds: ['crash'],
    untilMs: 300,
    endMs: 1000,
    script: pick('last crash', [[], [crashAt(400, '@leader')]]),
  }),
  minAverages: { 'COORDINATOR messages': [3, ({ getMetric }) => getMetric('coordinatorMessages')] },
})

describe('each safety rule is necessary', () => {
  test('on a ring whose nodes all start', () => {
    const run = createElectionScenario(4, {}, electCommandsAt(0, 'n1', 'n2', 'n3', 'n4'))
    expectViolationWithoutRule(clusterTestScenario(protocol, run), protocol, {
      'unique-ids': 'one-leader',
      'discard-smaller-ids': 'highest-id-leads',
    })
  })

  test('if a node answers and then crashes', () => {
    const script = [crashAt(0, 'n3'), ...suspectCoordinatorAt(0, 'n1'), crashAt(15, 'n2')]
    const run = createElectionScenario(3, { algorithm: 'bully' }, script)
    expectViolationWithoutRule(clusterTestScenario(protocol, run), protocol, {
      'coordinator-timeout': 'election-terminates',
    })
  })
})
