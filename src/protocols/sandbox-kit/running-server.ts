import { areConnected } from '#engine/simulator/network/reachability.ts'
import type { NodeId } from '#engine/simulator/protocol.ts'
import type { WorldSnapshot } from '#engine/simulator/world.ts'

/**
 * Returns the running server at `index`, counting around the cluster. For a `client`, it counts only the servers that the
 * client can reach, if there are any. Returns `n1` if no server is running.
 */
export function pickRunningServer(world: WorldSnapshot, index: number, client?: NodeId): NodeId {
  const running = world.nodes.flatMap(({ client: isClient, state }) =>
    !isClient && state.up === 'up' && state.role !== 'newcomer' ? state.id : [],
  )
  const reachable = running.filter((id) => client === undefined || areConnected(world, client, id))
  const servers = reachable.length > 0 ? reachable : running
  return servers[index % servers.length] ?? 'n1'
}
