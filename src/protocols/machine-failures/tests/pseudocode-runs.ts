import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'

/** One rack whose machines fail about every 20 days and take 10 days to repair. */
const unreliableRack: Partial<Scenario> = {
  nodes: 1,
  endMs: 400_000,
  knobs: { services: 2, afrPct: 1800, ttrHours: 240, failoverSeconds: 3600 },
}

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: { scenario: unreliableRack, untilMs: 60_000 },
  extraRuns: [
    { ...unreliableRack, rulesOff: ['spares-are-watched'] },
    // With this many failures, a spare also fails during a failover.
    { ...unreliableRack, knobs: { services: 200, afrPct: 2000, failoverSeconds: 3600 } },
  ],
}
