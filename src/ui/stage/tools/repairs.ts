import type { NodeId } from '#core/engine/protocol.ts'
import { getEditRules } from '#runtime/player/edit-rules.ts'
import type { Player, UntimedIntervention } from '#runtime/player/player.ts'
import { getSpoilerHiddenNodes } from '#runtime/player/spoilers.ts'

const isOffered = (player: Player, repair: UntimedIntervention): boolean => getEditRules(player)?.offers(repair) ?? true

/** Returns true if there is a partition or a faulty link that the user may heal. */
export function canHeal(player: Player): boolean {
  const { sides, links } = player.world()
  return (sides.length > 0 || links.length > 0) && isOffered(player, { do: 'heal' })
}

/** Returns the crashed nodes that the user may restart, except those whose state a question hides. */
export function listRestartableNodes(player: Player): readonly NodeId[] {
  const crashed = player.world().nodes.flatMap(({ state }) => (state.up === 'down' ? state.id : []))
  const hidden = getSpoilerHiddenNodes(player).nodes
  return crashed.filter((node) => !hidden.has(node) && isOffered(player, { do: 'restart', node }))
}
