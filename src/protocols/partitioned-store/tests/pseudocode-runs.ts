import { crashAndRestart } from '#testing/protocols/intervention-builders.ts'
import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'

export const pseudocodeRuns: PseudocodeTestRuns = {
  // Two concurrent orders, a die roll, a multi-partition call, and then the crash of a shard's leader.
  golden: {
    scenario: {
      clients: 2,
      knobs: { callMs: 30 },
      workload: [
        { atMs: 20, client: 'c1', op: 'order', key: 'seat', value: 'a' },
        { atMs: 21, client: 'c2', op: 'order', key: 'seat', value: 'b' },
        { atMs: 220, client: 'c1', op: 'roll', key: 'die' },
        { atMs: 420, client: 'c2', op: 'prices', to: 'n3' },
      ],
      script: [{ atMs: 700, do: 'crash', node: 'n2' }],
    },
    untilMs: 2000,
  },
  extraRuns: [
    // The leader receives a call before the first heartbeat from its replica.
    { endMs: 50, workload: [{ atMs: 0, op: 'order', key: 'room', value: 'a' }] },
    // n2 rejoins, but n1 crashes before n2 has a copy of the shard.
    {
      knobs: { partitions: 1 },
      script: [
        { atMs: 305, do: 'crash', node: 'n2' },
        { atMs: 1505, do: 'restart', node: 'n2' },
        { atMs: 1508, do: 'drop', from: 'n1', to: 'n2', type: 'copy' },
        { atMs: 1550, do: 'crash', node: 'n1' },
      ],
    },

    {
      knobs: { callMs: 30 },
      workload: [{ atMs: 20, op: 'prices' }],
      script: [{ atMs: 1, do: 'drop', from: 'n1', to: 'n2', type: 'goOn', nth: 1 }],
    },
    { knobs: { kSafety: 0 }, script: [{ atMs: 100, do: 'crash', node: 'n2' }] },
    { nodes: 2, script: [{ atMs: 100, do: 'op', op: 'rejoin', node: 'n2' }] },
    // The database restarts with nothing on its disks, and then without one shard.
    { nodes: 1, script: [{ atMs: 100, do: 'op', op: 'rejoin', node: 'n1' }] },
    {
      nodes: 2,
      knobs: { kSafety: 0, commandLog: 'sync' },
      script: [{ atMs: 100, do: 'op', op: 'rejoin', node: 'n2' }, ...crashAndRestart(100, 'n1', 200)],
    },
  ],
}
