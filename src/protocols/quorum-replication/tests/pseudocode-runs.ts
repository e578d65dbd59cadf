import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'

/** n3 misses a write, so a later read finds a stale replica. At the end, only n3 is running. */
const withStaleReplica = (knobs: Scenario['knobs'], network: Scenario['network'] = {}): Partial<Scenario> => ({
  knobs: { quorumTimeoutMs: 80, ...knobs },
  network: { delayMs: [5, 10], ...network },
  endMs: 900,
  workload: [
    { atMs: 10, op: 'write', key: 'x', value: 1 },
    { atMs: 200, op: 'read', key: 'x', to: 'n3' },
    { atMs: 400, op: 'add', key: 'list', value: 1, to: 'n3' },
    { atMs: 500, op: 'cas', key: 'x', value: [1, 2], to: 'n3' },
    { atMs: 700, op: 'read', key: 'x', to: 'n3' },
  ],
  script: [
    { atMs: 1, do: 'crash', node: 'n3' },
    { atMs: 150, do: 'restart', node: 'n3' },
    { atMs: 150, do: 'crash', node: 'n1' },
    { atMs: 650, do: 'crash', node: 'n2' },
  ],
})

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: { scenario: withStaleReplica({ coordination: 'client', repair: 'before-answer' }), untilMs: 900 },
  extraRuns: ['client', 'server'].flatMap((coordination) => [
    withStaleReplica({ coordination, repair: 'before-answer', askAgainMs: 30 }),
    withStaleReplica({ coordination, repair: 'after-answer', withoutQuorum: 'answer', versionsFrom: 'own-count' }),
    withStaleReplica({ coordination, versionsFrom: 'client-clock' }),
    withStaleReplica({ coordination, versionsFrom: 'coordinator-clock' }),
    withStaleReplica({ coordination, lists: 'join', handoffEveryMs: 50, scrubEveryMs: 300 }),
    { ...withStaleReplica({ coordination }), rulesOff: ['newest-answers'] },
    { ...withStaleReplica({ coordination, readQuorum: 3, writeQuorum: 3 }, { duplicatePct: 100 }), script: [] },
  ]),
  hiddenFields: ['completed'],
}
