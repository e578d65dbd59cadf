import type { Scenario } from '../../../../core/engine/scenario.ts'
import { TestRun, runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import { clusterScenario } from '../../testing/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import type { SwarmMember } from '../definitions.ts'

/** Builds a scenario in which n1 is the command centre and n2 to n7 are drones, with 10 ms links. */
export const swarmScenario = (overrides: Partial<Scenario> = {}): Scenario =>
  clusterScenario(protocol, { nodes: 7, clients: 0, endMs: 12_000 }, overrides)

export const runSwarm = (overrides?: Partial<Scenario>): SwarmRun =>
  new SwarmRun(runTestScenario(swarmScenario(overrides), protocol).timeline)

export class SwarmRun extends TestRun {
  member(id: string, ms?: number): SwarmMember {
    return this.node(id, ms).state.context as SwarmMember
  }

  /** Returns each member's label, such as `LEADS T1` or `ACTS`, or `-` if it is down. */
  labels(ms = this.timeline.plan.endsAt / 1000): readonly string[] {
    return this.worldAt(ms).nodes.map(({ state }) => (state.up === 'down' ? '-' : protocol.view(state).label))
  }

  /** Returns the number of drones that are acting at `ms`. */
  activeCount(ms: number): number {
    return this.worldAt(ms).nodes.filter(({ state }) => state.up === 'up' && (state.context as SwarmMember).isActing)
      .length
  }
}
