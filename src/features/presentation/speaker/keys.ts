import type { Player } from '../../../runtime/player/player.ts'
import { toggleCompare } from '../../runs/compare/pair.ts'
import { digitKeys, toggleDark } from '../keys.ts'
import { listenForShortcuts, controlHandlesKey } from '../../../ui/browser/keyboard-shortcuts.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import { setLoopEdge } from '../../../ui/timeline/stepping/playback-loop.ts'

/** Past the end it would be another run: that is for the audience's window to begin. */
export function playOrPause(player: Player): void {
  if (player.getState().status !== 'ended') player.toggle()
}

/** What a clicker sends, and the keys of the audience's page that move the run. */
const moves: Readonly<Record<string, (player: Player, turn: (by: 1 | -1) => void) => void>> = {
  PageUp: (_, turn) => turn(-1),
  PageDown: (_, turn) => turn(1),
  ArrowLeft: (player) => player.stepEvent(-1),
  ArrowRight: (player) => player.stepEvent(1),
  ' ': playOrPause,
}

const letters: Readonly<Record<string, (player: Player) => void>> = {
  '.': playOrPause,
  b: toggleDark,
  x: toggleCompare,
  '[': (player) => setLoopEdge(player, 'from'),
  ']': (player) => setLoopEdge(player, 'to'),
  '\\': (player) => player.loop(null),
  ...digitKeys,
}

export const listenToKeys = (player: Player, turn: (by: 1 | -1) => void): (() => void) =>
  listenForShortcuts(({ key, ctrlKey, metaKey }, focused) => {
    if (ctrlKey || metaKey) return undefined
    if (focused.matches('input[type=number]') && controlHandlesKey(focused, key)) return undefined
    if (key === ' ' && focused.matches('button, input')) return undefined
    const act = moves[key] ?? (useUi.getState().letterKeys ? letters[key.toLowerCase()] : undefined)
    return act && (() => act(player, turn))
  })
