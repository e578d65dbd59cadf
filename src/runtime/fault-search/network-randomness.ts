import { msToMicros, microsToMs, type Protocol } from '../../core/engine/protocol.ts'
import type { Intervention } from '../../core/engine/interventions.ts'
import { sortByTime, createPlan } from '../../core/engine/plan.ts'
import type { NetworkSpec, Scenario } from '../../core/engine/scenario.ts'
import { Simulation } from '../../core/engine/simulation.ts'
import type { TraceEvent } from '../../core/engine/trace.ts'
import { omit } from '../../lib/omit.ts'

/** Whether its network loses or copies messages by itself. */
export const hasChance = ({ network = {} }: Scenario): boolean =>
  [network, ...(network.links ?? [])].some(({ lossPct = 0, duplicatePct = 0 }) => lossPct + duplicatePct > 0)

/** What the network has lost or copied by chance becomes a line each: so it is seen and counted, and what is not needed can go. */
export function withChanceAsLines(story: Scenario, protocol: Protocol): Scenario {
  const trace: TraceEvent[] = []
  new Simulation(createPlan(story, protocol), { trace }).runTo(msToMicros(story.endMs))
  const lines = trace.flatMap((event): readonly Intervention[] => {
    const isLost = event.kind === 'gone' && event.why === 'lost'
    const isCopy = event.kind === 'deliver' && event.birth.copy === 1
    if (!isLost && !isCopy) return []
    const { from, to, type, sentAt, k } = event.birth
    return [
      {
        atMs: microsToMs(sentAt),
        do: isLost ? 'drop' : 'duplicate',
        from,
        to,
        type,
        sentAtMs: microsToMs(sentAt),
        k,
      },
    ]
  })
  return {
    ...story,
    network: calmNetworkOf(story),
    script: sortByTime([...story.script, ...lines]),
  }
}

/** Its network, less what that loses or copies by chance. */
export function calmNetworkOf({ network: given = {} }: Scenario): NetworkSpec {
  const { links, ...network } = omit(given, 'lossPct', 'duplicatePct')
  return {
    ...network,
    ...(links && { links: links.map((link) => omit(link, 'lossPct', 'duplicatePct')) }),
  }
}
