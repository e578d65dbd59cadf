import type { Protocol } from '../../engine/protocol.ts'
import { createPlan } from '../../engine/plan.ts'
import { getProgramCrashes } from '../../engine/user-program.ts'
import type { Scenario } from '../../engine/scenario.ts'
import { Simulation } from '../../engine/simulation.ts'
import type { TraceEvent } from '../../engine/trace.ts'
import { openProgram } from '../load.ts'
import { scenarioOf } from './scenario.ts'
import { unlimitedBudget } from '../../engine/budget.ts'

export { scenarioOf }

export async function play(text: string, more: Partial<Scenario> = {}) {
  const protocol: Protocol = await openProgram(text)
  const plan = createPlan(scenarioOf(text, more), protocol, undefined, unlimitedBudget)
  const trace: TraceEvent[] = []
  const simulation = new Simulation(plan, { trace })
  simulation.runTo(plan.endsAt)
  return {
    protocol,
    simulation,
    trace,
    mistakes: getProgramCrashes(trace).map(({ line, text: what }) => `${line}: ${what}`),
    notes: trace.flatMap((each) => (each.kind === 'note' && each.note === 'said' ? [each.values['text']] : [])),
  }
}
