import {
  scenarioUsesOperation,
  CONSISTENCY_CHECK_IDS,
  type WaivedChecksGetter,
} from '#testing/protocols/waived-checks.ts'

/** The checks that may fail if an operator promotes a backup while the old primary is still alive. */
const TWO_PRIMARY_CHECK_IDS = [
  'one-writer-at-once',
  'acked-writes-survive',
  'ids-name-one-row',
  'replicas-converge',
  'seen-writes-survive',
]

export const getWaivedChecks: WaivedChecksGetter = (scenario) => {
  const { nodes, knobs = {} } = scenario
  return [
    ...(scenarioUsesOperation(scenario, 'promote') ? [...TWO_PRIMARY_CHECK_IDS, ...CONSISTENCY_CHECK_IDS] : []),
    // A primary rejects requests while it restores from a snapshot.
    ...(knobs['snapshotEveryMs'] && scenarioUsesOperation(scenario, 'recover') ? ['enough-answered'] : []),
    // Semi-sync waits for a standby, and a single node has none.
    ...(nodes === 1 && knobs['ack'] === 'semi-sync' ? ['enough-answered'] : []),
  ]
}
