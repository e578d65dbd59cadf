import type { Intervention } from '#core/engine/faults/interventions.ts'
import type { Protocol } from '#core/engine/protocol.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { counterProtocol, counterScenario } from '#core/engine/testing/counter-protocol.ts'
import type { WorldSnapshot } from '#core/engine/world.ts'
import { Run } from '#runtime/run.ts'

export const createCounterTestRun = (change: Partial<Scenario> = {}, protocol: Protocol = counterProtocol): Run =>
  Run.create(counterScenario(change), protocol)

export function getTestRunFinalWorld({ plan, timeline }: Run): WorldSnapshot {
  timeline.advanceTo(plan.endsAt)
  return timeline.worldAt(timeline.frontier)
}

export const testCrashIntervention: Intervention = { atMs: 300, do: 'crash', node: 'n1' }
export const testRestartIntervention: Intervention = { atMs: 600, do: 'restart', node: 'n1' }
