import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'

const diagram = 'a * b c; d e * f; g; d>a b>e f>c'
const crashAndRestart = (node: string, atMs: number) =>
  [
    { atMs, do: 'crash', node },
    { atMs: atMs + 10, do: 'restart', node },
  ] as const

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: {
    scenario: { knobs: { diagram, checkpointing: 'uncoordinated' }, script: [...crashAndRestart('n1', 900)] },
    untilMs: 2000,
  },
  extraRuns: [
    { nodes: 1, workload: [{ node: 'n1', op: 'send' }] },
    ...['lamport', 'vector', 'both'].map((clock) => ({ knobs: { diagram, clock } })),
    { knobs: { diagram: 'a; b; c; a>b b>c', clock: 'both', receiveTicks: false } },
    // The second message overtakes the marker, and the first arrives after its send was undone.
    {
      knobs: { checkpointing: 'coordinated' },
      workload: [
        { atMs: 10, node: 'n3', op: 'send', key: 'n2' },
        { atMs: 100, node: 'n1', op: 'checkpoint' },
        { atMs: 101, node: 'n1', op: 'send', key: 'n2' },
      ],
      script: [
        { atMs: 0, do: 'hold', from: 'n3', to: 'n2', forMs: 300 },
        { atMs: 1, do: 'hold', from: 'n1', to: 'n2', type: 'marker', forMs: 300 },
        ...crashAndRestart('n3', 30),
        ...crashAndRestart('n1', 600),
      ],
    },
    { knobs: { diagram, checkpointing: 'uncoordinated' }, script: [...crashAndRestart('n1', 900)] },
  ],
  hiddenActions: ['skipMissedEvents'],
  hiddenFields: ['plannedUntilMs'],
}
