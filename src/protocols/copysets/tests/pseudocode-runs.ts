import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'

const outages = (scheme: string) => ({
  nodes: 1,
  knobs: { scheme, machines: 9, scatterWidth: 4, failPct: 44 },
  workload: [{ atMs: 100, every: 100, untilMs: 1000, node: 'n1', op: 'outage' }],
})

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: { scenario: outages('copysets'), untilMs: 1000 },
  extraRuns: [
    ...['anywhere', 'window', 'copysets'].map(outages),
    { ...outages('copysets'), script: [{ atMs: 150, do: 'set', knob: 'scheme', value: 'window' }] },
  ],
}
