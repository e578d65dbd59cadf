import { createRunPlan } from '#core/engine/plan.ts'
import type { Protocol } from '#core/engine/protocol.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { Simulation, type SimulationOptions } from '#core/engine/simulation.ts'

/** Starts a simulation. A solver gets it as an argument, so that a page that only draws a case loads no simulator. */
export type Simulator = (scenario: Scenario, options?: SimulationOptions) => Simulation

export const createSimulator =
  (protocol: Protocol): Simulator =>
  (scenario, options) =>
    new Simulation(createRunPlan(scenario, protocol), options)
