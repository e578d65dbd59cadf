import { createRunPlan } from '#core/engine/plan.ts'
import { getProgramCrashes } from '#core/engine/program/user-program.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { Simulation } from '#core/engine/simulation.ts'
import type { TraceEvent } from '#core/engine/trace.ts'
import { loadProgram } from '../loader.ts'
import { createProgramScenario } from './program-scenario.ts'
import { unlimitedRunBudget } from '#core/engine/run/budget.ts'

export async function runTestProgram(text: string, overrides: Partial<Scenario> = {}) {
  const protocol = await loadProgram(text)
  const plan = createRunPlan(createProgramScenario(text, overrides), protocol, undefined, unlimitedRunBudget)
  const trace: TraceEvent[] = []
  const simulation = new Simulation(plan, { trace })
  simulation.runTo(plan.endsAt)
  return {
    protocol,
    simulation,
    trace,
    errors: getProgramCrashes(trace).map(({ line, text: message }) => `${line}: ${message}`),
    notes: trace.flatMap((event) => (event.kind === 'note' && event.note === 'said' ? [event.values['text']] : [])),
  }
}
