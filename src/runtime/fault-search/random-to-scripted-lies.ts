import { getByzantineCapabilities } from '../../core/engine/byzantine-strategies.ts'
import type { Intervention } from '../../core/engine/interventions.ts'
import { microsToMs, msToMicros, type Protocol } from '../../core/engine/protocol.ts'
import { createRunPlan, sortInterventionsByTime } from '../../core/engine/run-plan.ts'
import type { Scenario } from '../../core/engine/scenario-schema.ts'
import { Simulation } from '../../core/engine/simulation.ts'
import type { TraceEvent } from '../../core/engine/trace.ts'
import { omit } from '../../lib/omit.ts'

export const hasRandomLies = ({ script }: Scenario): boolean =>
  script.some((entry) => entry.do === 'byzantine' && entry.strategy === 'random')

/** Makes each server that lies at random silent, and adds one `send` for each message that it sent. */
export function convertRandomLiesToScript(scenario: Scenario, protocol: Protocol): Scenario {
  const trace: TraceEvent[] = []
  const plan = createRunPlan(scenario, protocol)
  new Simulation(plan, { trace }).runTo(plan.endsAt)
  const { toParts } = getByzantineCapabilities(protocol)
  const faults = plan.script.filter((entry) => entry.do === 'byzantine')
  const sends = trace.flatMap((event): readonly Intervention[] => {
    if (event.kind !== 'send' || event.messageId.copy > 0) return []
    const { node, at, message, messageId } = event
    const fault = faults.findLast((entry) => entry.node === node && msToMicros(entry.atMs) < at)
    if (fault?.strategy !== 'random') return []
    const parts = toParts(message as never)
    return [{ atMs: microsToMs(at), do: 'send', node, type: message.type, parts, recipients: [messageId.to] }]
  })
  const silenced = scenario.script.map((entry) =>
    entry.do === 'byzantine' && entry.strategy === 'random' ? { ...omit(entry, 'seed'), strategy: 'silent' } : entry,
  )
  return { ...scenario, script: sortInterventionsByTime([...silenced, ...sends]) }
}
