import type { Player } from '#visualizer/player/player.ts'
import { findLatestAction, followAction, prepareDrop } from '#visualizer/sandbox/traffic/follow.ts'
import { loadSandboxTraffic } from '../sandbox-loader.ts'
import { useTrafficSetting } from '../traffic-setting.ts'
import { useUiStore } from '../ui-store.ts'

/** The traffic that waits for playback, by player. */
const pending = new WeakMap<
  Player,
  { readonly cancel: () => void; readonly add: () => void; readonly isDue: () => boolean }
>()

/** Adds the traffic for a fault that was injected during a pause, without waiting for playback. */
export const addPendingTraffic = (player: Player): void => pending.get(player)?.add()

/** Returns true if playback is going to add traffic. */
export const hasPendingTraffic = (player: Player): boolean => pending.get(player)?.isDue() ?? false

/** Follows the fault or repair that the user has just injected with traffic, as soon as the run plays. */
export async function followWithTraffic(player: Player): Promise<void> {
  const action = findLatestAction(player)
  const sandbox = await loadSandboxTraffic(player.run().plan)
  pending.get(player)?.cancel()

  // The user may have undone the action.
  const isDue = () => findLatestAction(player) === action
  const add = () => {
    if (!isDue()) return
    cancel()
    if (!useTrafficSetting.getState().isOn) return

    const editCount = player.session().past.length
    followAction(player, sandbox)
    const { toast } = useUiStore.getState()
    if (toast?.editCount === editCount)
      useUiStore.setState({ toast: { ...toast, editCount: player.session().past.length } })
  }
  const follow = () => {
    // During a pause, the user may still be placing faults.
    if (player.getState().status === 'playing' || sandbox.traffic === 'rerun') add()
  }

  // A listener must not change the player while it is still notifying the others.
  const unsubscribe = player.subscribe(() => queueMicrotask(() => pending.get(player)?.cancel === cancel && follow()))
  const cancel = () => {
    unsubscribe()
    pending.delete(player)
  }
  pending.set(player, { cancel, add, isDue })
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
