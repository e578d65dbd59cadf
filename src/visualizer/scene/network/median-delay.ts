import type { Micros } from '#core/engine/protocol.ts'
import { getTypicalLinkDelay } from '#core/engine/network/links.ts'
import { getPlanLinkParams, type RunPlan } from '#core/engine/plan.ts'
import { memoizeWeak } from '#lib/memoize.ts'

/** Returns the median one-way delay between servers, or 0 if there is only one server. */
export const getMedianServerDelay = memoizeWeak((plan: RunPlan): Micros => {
  const servers = plan.nodes.filter(({ client }) => !client)
  const delays = servers.flatMap((from) =>
    servers.flatMap((to) => (from === to ? [] : [getTypicalLinkDelay(getPlanLinkParams(plan, from, to))])),
  )
  return delays.toSorted((a, b) => a - b)[Math.floor(delays.length / 2)] ?? 0
})
