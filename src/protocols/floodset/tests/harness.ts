import { createRunPlan } from '#core/engine/plan.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { Simulation } from '#core/engine/simulation.ts'
import { clusterTestScenario } from '#content/protocols/testing/scenario-builders.ts'
import { protocol, type State } from '../protocol.ts'

export function runToEnd(overrides: Partial<Scenario>) {
  const simulation = new Simulation(createRunPlan(clusterTestScenario(protocol, overrides), protocol))
  simulation.runTo(simulation.plan.endsAt)
  const decisions = simulation.nodeStates.map(({ context }) => (context as State).decision)
  return { simulation, decisions }
}
