import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'

/** n1 is the master. The middle server crashes before it receives the second update, and later rejoins as the tail. */
const withCrash = (repairedBy: string): Partial<Scenario> => ({
  nodes: 4,
  clients: 2,
  knobs: {
    repairedBy,
    beatMs: 50,
    timeoutMs: 150,
    leaseMs: 200,
    resendMs: 2000,
    clientTimeoutMs: 300,
    clientRetries: 3,
  },
  endMs: 900,
  workload: [
    { atMs: 30, op: 'write', key: 'x', value: 1, to: 'n2' },
    { atMs: 100, op: 'write', key: 'x', value: 2, to: 'n2' },
    { atMs: 150, client: 'c2', op: 'read', key: 'x', to: 'n4' },
    { atMs: 523, client: 'c2', op: 'read', key: 'x', to: 'n3' },
  ],
  script: [
    { atMs: 105, do: 'crash', node: 'n3' },
    { atMs: 450, do: 'restart', node: 'n3' },
  ],
})

/** The middle server does not receive the first update, so the second would leave a gap. */
const withLostUpdate: Partial<Scenario> = {
  nodes: 4,
  clients: 2,
  endMs: 600,
  workload: [
    { atMs: 30, op: 'write', key: 'x', value: 1, to: 'n2' },
    { atMs: 40, client: 'c2', op: 'write', key: 'x', value: 2, to: 'n2' },
  ],
  script: [{ atMs: 0, do: 'drop', from: 'n2', to: 'n3', type: 'append', nth: 1 }],
}

/** The head loses its disk, and gives the second update the number of the first. */
const withEmptyHead: Partial<Scenario> = {
  nodes: 4,
  endMs: 300,
  workload: [
    { atMs: 30, op: 'write', key: 'x', value: 1, to: 'n2' },
    { atMs: 200, op: 'write', key: 'x', value: 2, to: 'n2' },
  ],
  script: [{ atMs: 150, do: 'wipe', node: 'n2' }],
}

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: { scenario: withCrash('neighbour'), untilMs: 900 },
  extraRuns: [withCrash('neighbour'), withCrash('client'), withLostUpdate, withEmptyHead],
}
