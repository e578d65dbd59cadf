import { msToMicros, type Intervention, type NodeId, type WorldSnapshot } from '#kit'
import { isHealOrRestart } from '#protocols/sandbox-kit/fault-traffic.ts'
import type { State } from '#protocols/two-phase-commit/two-phase.ts'

/** The parts that the sandboxes of two-phase and three-phase commit have in common. */

export const getBanks = ({ nodes }: WorldSnapshot): readonly NodeId[] =>
  nodes.flatMap(({ state, client }) => (client || state.role === 'newcomer' ? [] : state.id)).slice(1)

/** Returns true if a transfer that is under way shows what the action does. Another transfer would distract from it. */
export function affectsOpenTransfer(action: Intervention | undefined, world: WorldSnapshot): boolean {
  const banks = getBanks(world)
  const inDoubt = world.nodes.filter(({ state }) => banks.includes(state.id) && (state.context as State).disk.prepared)
  if (isHealOrRestart(action)) return inDoubt.some(({ state }) => state.up === 'up')
  if (action?.do !== 'crash') return false
  if (inDoubt.some(({ state }) => state.id === action.node)) return true

  const commit = world.operations.findLast(({ op, outcome }) => op.op === 'transfer' && outcome === 'ok')
  return (commit?.returnedAt ?? 0) > msToMicros(action.atMs)
}
