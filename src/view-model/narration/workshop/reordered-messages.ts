import type { Verdict } from '../../../core/checkers/verdict.ts'
import type { NodeId } from '../../../core/engine/protocol.ts'
import type { NetworkSpec } from '../../../core/engine/scenario-schema.ts'
import type { Timeline } from '../../../core/engine/timeline.ts'
import type { TraceEvent } from '../../../core/engine/trace.ts'

type Delivery = Extract<TraceEvent, { kind: 'deliver' }>

/** Reruns a scenario with network overrides and returns the violation, if there is one. */
export type RerunWithNetworkOverrides = (overrides: NetworkSpec) => Verdict | undefined

/** Limits on the number of reordered messages reported and the number of links tested by a rerun. */
const [MAX_REPORTED, MAX_LINKS_TRIED] = [2, 8]

/**
 * Returns the out-of-order deliveries that caused a violation, latest first. Empty unless the run passes with FIFO on
 * all links. Includes the last one on each link where FIFO alone removes or moves the violation. The timeline must be
 * simulated up to the violation.
 */
export function findCulpritMessageReorderings(
  violation: Verdict,
  timeline: Timeline,
  rerun: RerunWithNetworkOverrides,
): readonly Delivery[] {
  const late = getLastReorderingPerLink(timeline, violation.at ?? Infinity)
  if (late.length === 0 || rerun({ fifo: true })) return []
  const { links = [] } = timeline.plan.scenario.network ?? {}
  const isDecisive = ({ birth: { from, to } }: Delivery): boolean => {
    const result = rerun({ links: [...links, { from, to, fifo: true }] })
    return !result || result.at !== violation.at
  }
  return late.slice(0, MAX_LINKS_TRIED).filter(isDecisive).slice(0, MAX_REPORTED)
}

/** Returns the last out-of-order delivery on each link between servers, latest first. */
function getLastReorderingPerLink({ plan, trace }: Timeline, until: number): readonly Delivery[] {
  const isServer = (node: NodeId) => plan.nodes.some(({ id }) => id === node)
  // Order by the trace index of the send, because two messages can have the same send time.
  const newest = new Map<string, number>()
  const late = new Map<string, Delivery>()
  for (const event of trace) {
    if (event.kind !== 'deliver' || event.at > until) continue
    const { from, to } = event.birth
    if (!isServer(from) || !isServer(to)) continue
    const link = JSON.stringify([from, to])
    if (event.send < (newest.get(link) ?? 0)) late.set(link, event)
    else newest.set(link, event.send)
  }
  return [...late.values()].toSorted((a, b) => b.id - a.id)
}
