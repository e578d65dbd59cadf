import type { RunPlan } from '#engine/simulator/plan.ts'
import { ANY_TIMER, type NodeMachine } from '#engine/simulator/protocol.ts'
import { usesWallClock } from '#engine/simulator/protocol/clock-use.ts'
import type { WorldSnapshot } from '#engine/simulator/world.ts'
import { topologyHasLinks } from './network/link-model.ts'

export const faultTools = ['drop', 'cut', 'kill', 'skew'] as const
type FaultTool = (typeof faultTools)[number]

/** Returns the tools that can have an effect: Drop and Partition need links, and Skew clock needs a clock or a timer. */
export function getOfferedFaultTools(plan: RunPlan, world: WorldSnapshot): readonly FaultTool[] {
  const hasLinks = topologyHasLinks(plan)
  const hasTimers = world.nodes.some(({ state, client }) => !client && handlesTimeouts(state.leaf.machine))
  const hasClock =
    hasTimers || plan.protocol.timers.includes(ANY_TIMER) || usesWallClock(plan) || usesClientClocks(world, plan)
  const isOffered = { drop: hasLinks, cut: hasLinks, kill: true, skew: hasClock }
  return faultTools.filter((tool) => isOffered[tool])
}

const handlesTimeouts = ({ events }: NodeMachine): boolean =>
  (events as string[]).some((type) => type === '*' || type.endsWith('Timeout'))

export const usesClientClocks = ({ config }: WorldSnapshot, { protocol }: RunPlan): boolean =>
  (protocol.clientClockFaults?.(config) ?? []).length > 0
