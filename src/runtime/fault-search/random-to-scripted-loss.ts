import { msToMicros, microsToMs, type Protocol } from '../../core/engine/protocol.ts'
import type { Intervention } from '../../core/engine/interventions.ts'
import { sortInterventionsByTime, createRunPlan } from '../../core/engine/run-plan.ts'
import type { NetworkSpec, Scenario } from '../../core/engine/scenario-schema.ts'
import { Simulation } from '../../core/engine/simulation.ts'
import type { TraceEvent } from '../../core/engine/trace.ts'
import { omit } from '../../lib/omit.ts'

/** Returns true if the network drops or duplicates messages at random. */
export const hasRandomLoss = ({ network = {} }: Scenario): boolean =>
  [network, ...(network.links ?? [])].some(({ lossPct = 0, duplicatePct = 0 }) => lossPct + duplicatePct > 0)

/** Converts random loss and duplication into explicit interventions, so that they can be shown and shrunk. */
export function convertRandomLossToScript(scenario: Scenario, protocol: Protocol): Scenario {
  const trace: TraceEvent[] = []
  new Simulation(createRunPlan(scenario, protocol), { trace }).runTo(msToMicros(scenario.endMs))
  const interventions = trace.flatMap((event): readonly Intervention[] => {
    const isLost = event.kind === 'undelivered' && event.why === 'lost'
    // The copy of a `replay` enters the network later than its original.
    const isDuplicate =
      event.kind === 'deliver' && event.messageId.copy === 1 && trace[event.send]?.at === event.messageId.sentAt
    if (!isLost && !isDuplicate) return []
    const { from, to, type, sentAt, k } = event.messageId
    const atMs = microsToMs(sentAt)
    return [{ atMs, do: isLost ? 'drop' : 'duplicate', from, to, type, sentAtMs: atMs, k }]
  })
  const script = sortInterventionsByTime([...scenario.script, ...interventions])
  return { ...scenario, network: getLosslessNetwork(scenario), script }
}

export function getLosslessNetwork({ network: spec = {} }: Scenario): NetworkSpec {
  const { links, ...network } = omit(spec, 'lossPct', 'duplicatePct')
  return {
    ...network,
    ...(links && { links: links.map((link) => omit(link, 'lossPct', 'duplicatePct')) }),
  }
}
