import type { NodeState, Protocol } from '#engine/simulator/protocol.ts'
import type { ExplorationSpec } from '#engine/simulator/protocol/exploration.ts'

/** The most that one `timeout` in a script can fire a timer. */
const MAX_TICKS = 100
const DEFAULT_TIMEOUTS = 2
const NOTHING_SPENT = { fuel: 0, actions: 0 }

/** Returns how to explore a user's program, of which only the declarations are known. */
export function createProgramExploration(protocol: Protocol): ExplorationSpec {
  const handlers = Object.keys(protocol.source?.handlers ?? {})
  const timers = handlers.flatMap((handler) => /^timer (.+)/.exec(handler)?.[1] ?? [])
  const isLeader = (server: NodeState) => server.up === 'up' && protocol.view(server).kind === 'leader'

  return {
    isUserCode: true,
    timers,
    maxTicks: MAX_TICKS,
    hasExactClientLinks: true,
    bounds: { timeouts: timers.length > 0 ? DEFAULT_TIMEOUTS : 0 },
    // A server counts its work, so no two of its states would be equal.
    simplify(context) {
      const { spent = NOTHING_SPENT } = context as { readonly spent?: object }
      return spent === NOTHING_SPENT ? context : { ...(context as object), spent: NOTHING_SPENT }
    },
    describeEnd({ servers }) {
      const hasNoRoles = servers.every((server) => protocol.view(server).kind === 'other')
      if (hasNoRoles) return 'No message is left to deliver'

      const leaders = servers.filter(isLeader).length
      if (leaders === 0) return 'No server is the leader'
      return leaders === 1 ? 'One server is the leader' : 'Several servers are leaders'
    },
  }
}
