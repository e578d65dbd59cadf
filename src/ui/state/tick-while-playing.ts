import type { Player } from '../../runtime/player/player.ts'
import { useUiStore } from './ui-store.ts'
import { strings } from '../strings.ts'
import { startAnimationLoop } from './animation-loop.ts'

/** Starts the app's animation loop. Shows a notice if the run cannot continue. */
export const tickWhilePlaying = (player: Player): (() => void) =>
  startAnimationLoop(player, () => useUiStore.getState().setNotice({ text: strings.playbackFailed(), actions: [] }))
