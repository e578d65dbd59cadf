import { createRunPlan } from '#engine/simulator/plan.ts'
import type { Protocol } from '#engine/simulator/protocol.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { Simulation, type SimulationOptions } from '#engine/simulator/simulation.ts'

/** Starts a simulation. A solver gets it as an argument, so that a page that only draws a case loads no simulator. */
export type Simulator = (scenario: Scenario, options?: SimulationOptions) => Simulation

export const createSimulator =
  (protocol: Protocol): Simulator =>
  (scenario, options) =>
    new Simulation(createRunPlan(scenario, protocol), options)
