import { memoizeWeak } from '#engine/lib/memoize.ts'
import type { Micros, NodeId, Protocol, RunStepReducer } from '#engine/simulator/protocol.ts'

interface SimultaneousFailures {
  readonly servers: readonly NodeId[]
  readonly failed: readonly NodeId[]
  /** Item i is the first time at which i + 1 servers were down or recovering. */
  readonly reachedAt: readonly Micros[]
}

/** Returns a reducer that counts the initial servers that are down or recovering, if the protocol has `isRecovering`. */
export const getSimultaneousFailuresReducer = memoizeWeak(
  ({ isRecovering }: Protocol): RunStepReducer<SimultaneousFailures> | undefined =>
    isRecovering && {
      id: 'checks/simultaneous-failures',
      start: (nodes) => ({
        servers: nodes.flatMap(({ id, role }) => (role === 'client' ? [] : id)),
        failed: [],
        reachedAt: [],
      }),
      step(state, { at }, _before, node) {
        const { servers, reachedAt } = state
        if (!servers.includes(node.id)) return state
        const hasFailed = node.up === 'down' || isRecovering(node)
        if (hasFailed === state.failed.includes(node.id)) return state
        const failed = hasFailed ? [...state.failed, node.id] : state.failed.filter((id) => id !== node.id)
        return { servers, failed, reachedAt: failed.length > reachedAt.length ? [...reachedAt, at] : reachedAt }
      },
    },
)
