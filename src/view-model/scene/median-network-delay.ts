import type { Micros } from '../../core/engine/protocol.ts'
import { getTypicalLinkDelay } from '../../core/engine/network.ts'
import { getRunPlanLinkParams, type RunPlan } from '../../core/engine/run-plan.ts'
import { memoizeWeak } from '../../lib/memoize.ts'

/** Returns the median one-way delay between servers, or 0 if there is only one server. */
export const getMedianInterServerDelay = memoizeWeak((plan: RunPlan): Micros => {
  const servers = plan.nodes.filter(({ client }) => !client)
  const delays = servers.flatMap((from) =>
    servers.flatMap((to) => (from === to ? [] : [getTypicalLinkDelay(getRunPlanLinkParams(plan, from, to))])),
  )
  return delays.toSorted((a, b) => a - b)[Math.floor(delays.length / 2)] ?? 0
})
