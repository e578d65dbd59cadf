import type { NodeId } from '../../../core/engine/protocol.ts'
import type { WorldSnapshot } from '../../../core/engine/world.ts'

/** Returns the running server at `index`, counting around the cluster. Returns `n1` if no server is running. */
export function pickRunningServer({ nodes }: WorldSnapshot, index: number): NodeId {
  const running = nodes.filter(({ client, state }) => !client && state.up === 'up' && state.role !== 'newcomer')
  return running[index % running.length]?.state.id ?? 'n1'
}
