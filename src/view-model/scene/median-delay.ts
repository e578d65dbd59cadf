import type { Micros } from '../../core/engine/protocol.ts'
import { getTypicalDelay } from '../../core/engine/network.ts'
import { getPlannedLink, type Plan } from '../../core/engine/plan.ts'

/** How long a message from server to server takes, in the middle. 0 where there is but one server. */
export function hopOf(plan: Plan): Micros {
  const servers = plan.nodes.filter(({ client }) => !client)
  const delays = servers.flatMap((from) =>
    servers.flatMap((to) => (from === to ? [] : [getTypicalDelay(getPlannedLink(plan, from, to))])),
  )
  return delays.toSorted((a, b) => a - b)[Math.floor(delays.length / 2)] ?? 0
}
