import type { Intervention } from '../../../../core/engine/interventions.ts'
import type { Scenario } from '../../../../core/engine/scenario.ts'
import { TestRun, runTestScenario } from '../../../../core/engine/testing/test-run.ts'
import { cluster } from '../../testing/cluster.ts'
import { protocol } from '../protocol.ts'
import type { Member } from '../definitions.ts'

/** n1 is the command centre, n2 to n7 are drones, all 10 ms from each other. */
export const swarm = (change: Partial<Scenario> = {}): Scenario =>
  cluster(protocol, { nodes: 7, clients: 0, endMs: 12_000 }, change)

export const playSwarm = (change?: Partial<Scenario>): Swarm =>
  new Swarm(runTestScenario(swarm(change), protocol).timeline)

export const crash = (atMs: number, node: string, backAtMs?: number): readonly Intervention[] => [
  { atMs, do: 'crash', node },
  ...(backAtMs === undefined ? [] : [{ atMs: backAtMs, do: 'restart', node } as const]),
]

export class Swarm extends TestRun {
  member(id: string, ms?: number): Member {
    return this.node(id, ms).state.context as Member
  }

  /** What is written on each member, by its place: `LEADS T1`, `ACTS`; `-` for one that is down. */
  labels(ms = this.timeline.plan.endsAt / 1000): readonly string[] {
    return this.worldAt(ms).nodes.map(({ state: now }) => (now.up === 'down' ? '-' : protocol.view(now).label))
  }

  /** How many drones act at this moment. */
  active(ms: number): number {
    return this.worldAt(ms).nodes.filter(({ state: now }) => now.up === 'up' && (now.context as Member).acts).length
  }
}
