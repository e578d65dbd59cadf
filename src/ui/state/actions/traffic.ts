import type { Player } from '#runtime/player/player.ts'
import { findLatestAction, followAction, prepareDrop } from '#runtime/traffic/follow.ts'
import { loadSandboxTraffic } from '../sandbox-loader.ts'
import { useTrafficSetting } from '../traffic-setting.ts'
import { useUiStore } from '../ui-store.ts'

/** Ends the wait for playback, by player. */
const cancellations = new WeakMap<Player, () => void>()

/** Follows the fault or repair that the user has just injected with traffic, as soon as the run plays. */
export async function followWithTraffic(player: Player): Promise<void> {
  const action = findLatestAction(player)
  const sandbox = await loadSandboxTraffic(player.run().plan)
  cancellations.get(player)?.()

  const follow = () => {
    // The user may have undone the action, or may still be placing faults.
    const isWaiting = player.getState().status !== 'playing' && sandbox.traffic !== 'rerun'
    if (isWaiting || findLatestAction(player) !== action) return
    cancellations.get(player)?.()
    if (!useTrafficSetting.getState().isOn) return

    const editCount = player.session().past.length
    followAction(player, sandbox)
    const { toast } = useUiStore.getState()
    if (toast?.editCount === editCount)
      useUiStore.setState({ toast: { ...toast, editCount: player.session().past.length } })
  }
  // A listener must not change the player while it is still notifying the others.
  const unsubscribe = player.subscribe(() => queueMicrotask(() => cancellations.get(player) === cancel && follow()))
  const cancel = () => {
    unsubscribe()
    cancellations.delete(player)
  }
  cancellations.set(player, cancel)
  follow()
}

/** Gives the Drop tool a message to drop in a sandbox that has gone quiet. */
export async function sendMessageForDrop(player: Player): Promise<void> {
  const sandbox = await loadSandboxTraffic(player.run().plan)
  const { tool, showToast } = useUiStore.getState()
  if (tool !== 'drop' || !useTrafficSetting.getState().isOn) return
  if (prepareDrop(player, sandbox))
    showToast({ text: 'This algorithm runs only once, so the run is back at its start.' })
}
