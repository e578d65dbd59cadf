import { defineFaultToleranceTests } from '#testing/protocols/fault-tolerance-suite.ts'
import { protocol } from '../protocol.ts'

defineFaultToleranceTests('the generals always decide, and only agreement can fail', {
  protocol,
  checks: ['attack-without-loss', 'no-attack-without-messages'],
  overrides: ({ integer }) => ({ knobs: { messages: integer('k', 1, 10), copies: integer('copies', 1, 3) } }),
  minAverages: { 'joint attacks': [0.3, ({ getMetric }) => getMetric('jointAttacks')] },
})
