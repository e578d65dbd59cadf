import { scenarioUsesOperation, CONSISTENCY_CHECK_IDS, type WaivedChecksGetter } from '../../testing/waived-checks.ts'

/** Waives the consistency checks: concurrent `cas` calls can both succeed, and a read can see a partial write. */
export const getWaivedChecks: WaivedChecksGetter = (scenario) => [
  ...CONSISTENCY_CHECK_IDS,
  // With `own-count`, a write can get a lower version than an earlier one. Concurrent adds overwrite each other.
  ...(scenario.knobs?.['versionsFrom'] === 'own-count' || scenarioUsesOperation(scenario, 'add')
    ? ['acked-writes-survive']
    : []),
]
