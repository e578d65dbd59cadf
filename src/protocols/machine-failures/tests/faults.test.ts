// @module-tag slow
import { defineRuleNecessityTests } from '#content/protocols/testing/rule-necessity-suite.ts'
import { defineFaultToleranceTests, type FaultTestOptions } from '#content/protocols/testing/fault-tolerance-suite.ts'
import { protocol } from './protocol.ts'
import { frequentFailures } from './testing/scenarios.ts'

const options: FaultTestOptions = { protocol, overrides: frequentFailures }

defineFaultToleranceTests('every failed machine is repaired, and a down service uses its working spare', {
  ...options,
  minAverages: { failures: [1, ({ getMetric }) => getMetric('failures')] },
})

defineRuleNecessityTests(options, { 'spares-are-watched': { seed: 1, checkId: 'every-breakdown-is-noticed' } })
