import type { SimulationState } from '../run/simulation-state.ts'
import type { Intervention } from './interventions.ts'

/** Traces an intervention before it is applied. Returns the trace id, which is the cause of its effects. */
export function recordInterventionStart(sim: SimulationState, intervention: Intervention, cause: number): number {
  const { traceCount: id, at, steps: step, trace } = sim
  const { script } = sim.plan
  trace?.push({ id, at, step, cause, kind: 'script', line: script.indexOf(intervention), applied: true, nodes: [] })
  return sim.traceCount++
}

/** Records an intervention's result. `reason` says why it was skipped, or is null if it was applied. */
export function recordInterventionResult(
  sim: SimulationState,
  intervention: Intervention,
  id: number,
  reason: string | null,
  nodes: readonly string[],
): void {
  if (reason !== null) {
    sim.statuses.set(intervention, { state: 'skipped', reason })
  } else if (sim.statuses.get(intervention)?.state !== 'applied') {
    sim.statuses.set(intervention, { state: 'applied' })
  }

  const { trace } = sim
  const event = trace?.[id]
  if (trace && event?.kind === 'script') {
    trace[id] = { ...event, nodes, ...(reason !== null && { applied: false, reason }) }
  }
}
