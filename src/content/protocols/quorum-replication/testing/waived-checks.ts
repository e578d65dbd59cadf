import { isAsked, orderOfAnswers } from '../../testing/waived-checks.ts'
import type { GivenUp } from '../../testing/waived-checks.ts'

/** Waives the consistency checks: concurrent `cas` calls can both succeed, and a read can see a partial write. */
export const getWaivedChecks: GivenUp = (scenario) => [
  ...orderOfAnswers,
  // With `own-count`, a write can get a lower version than an earlier one. Concurrent adds overwrite each other.
  ...(scenario.knobs?.['versionsFrom'] === 'own-count' || isAsked(scenario, 'add') ? ['acked-writes-survive'] : []),
]
