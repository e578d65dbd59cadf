import { createRunPlan } from '#engine/simulator/plan.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { Simulation } from '#engine/simulator/simulation.ts'
import { clusterTestScenario } from '#testing/protocols/scenario-builders.ts'
import { protocol, type State } from '../protocol.ts'

export function runToEnd(overrides: Partial<Scenario>) {
  const simulation = new Simulation(createRunPlan(clusterTestScenario(protocol, overrides), protocol))
  simulation.runTo(simulation.plan.endsAt)
  const decisions = simulation.nodeStates.map(({ context }) => (context as State).decision)
  return { simulation, decisions }
}
