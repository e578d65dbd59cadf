import type { Player } from '#runtime/player/player.ts'

/** A run's controls stay on screen while its replacement loads. What the user does with them is meant for the new run. */

type UserAction = (player: Player) => void

const waitingActions = new WeakMap<Player, UserAction[]>()

/** Returns true if the run is being replaced. `action` then waits, and gets the player of the new run. */
export function deferIfReplacing(player: Player, action: UserAction): boolean {
  const actions = waitingActions.get(player)
  actions?.push(action)
  return actions !== undefined
}

/** Defers the user's actions until `replacement` gives the player that is shown next. If it fails, the old run gets them. */
export async function deferActionsUntil(player: Player, replacement: Promise<Player>): Promise<void> {
  const actions: UserAction[] = []
  waitingActions.set(player, actions)

  let shown = player
  try {
    shown = await replacement
  } finally {
    if (waitingActions.get(player) === actions) waitingActions.delete(player)
    for (const action of actions) action(shown)
  }
}

/** Like `deferActionsUntil`, for a restart that keeps the player. */
export function deferActionsDuring(player: Player, restart: Promise<void>): Promise<void> {
  const replacement = restart.then(() => player)
  return deferActionsUntil(player, replacement)
}
