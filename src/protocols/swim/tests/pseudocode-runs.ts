import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'

const knobs = { periodMs: 100, ackMs: 30, suspicionMs: 300, helpers: 1 }

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: {
    scenario: {
      nodes: 4,
      knobs,
      script: [
        { atMs: 0, do: 'cut', from: 'n1', to: 'n2' },
        { atMs: 300, do: 'heal' },
        { atMs: 400, do: 'op', node: 'n1', op: 'suspect' },
        { atMs: 700, do: 'crash', node: 'n4' },
      ],
    },
    untilMs: 1500,
  },
  extraRuns: [
    {
      knobs: { ...knobs, listOnJoin: true, deathIsFinal: true },
      script: [
        { atMs: 100, do: 'add', node: 'n4' },
        { atMs: 400, do: 'op', node: 'n1', op: 'suspect' },
        { atMs: 900, do: 'crash', node: 'n2' },
      ],
    },
    {
      knobs,
      network: {
        topology: [
          ['n1', 'n2'],
          ['n2', 'n3'],
        ],
      },
      script: [{ atMs: 100, do: 'crash', node: 'n3' }],
    },
  ],
}
