import type { Intervention } from '../../core/engine/interventions.ts'
import type { Protocol } from '../../core/engine/protocol.ts'
import type { Scenario } from '../../core/engine/scenario-schema.ts'
import { counterTestProtocol, counterTestScenario } from '../../core/engine/testing/counter-protocol.ts'
import type { World } from '../../core/engine/world-snapshot-types.ts'
import { Run } from '../run.ts'

export const createRun = (change: Partial<Scenario> = {}, protocol: Protocol = counterTestProtocol): Run =>
  Run.create(counterTestScenario(change), protocol)

export function finalWorld({ plan, timeline }: Run): World {
  timeline.advanceTo(plan.endsAt)
  return timeline.worldAt(timeline.frontier)
}

export const crash: Intervention = { atMs: 300, do: 'crash', node: 'n1' }
export const restart: Intervention = { atMs: 600, do: 'restart', node: 'n1' }
