import type { Player } from '#runtime/player/player.ts'
import { toggleRunComparison } from '#features/simulator/runs/compare/compared-runs.ts'
import { textSlideKeyDirections } from '#features/teach/lecture/slide/slide-keys.ts'
import { digitKeyBindings, toggleBlackout } from '../shortcuts.ts'
import { listenForShortcuts, focusedControlHandlesKey } from '#ui/browser/keyboard-shortcuts.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { setLoopBoundAtPlayhead } from '#ui/timeline/stepping/loop-range.ts'

/** Plays or pauses. Does nothing at the end of a run, because only the audience window may start a new run. */
export function togglePlaybackUnlessEnded(player: Player): void {
  if (player.getState().status !== 'ended') player.toggle()
}

/** The speaker window's playback keys, including Page Up and Page Down from a presentation clicker. */
const navigationKeys: Readonly<Record<string, (player: Player, step: (direction: 1 | -1) => void) => void>> = {
  PageUp: (_, step) => step(-1),
  PageDown: (_, step) => step(1),
  ArrowLeft: (player) => player.stepEvent(-1),
  ArrowRight: (player) => player.stepEvent(1),
  ' ': togglePlaybackUnlessEnded,
}

const letterShortcuts: Readonly<Record<string, (player: Player) => void>> = {
  '.': togglePlaybackUnlessEnded,
  b: toggleBlackout,
  x: toggleRunComparison,
  '[': (player) => setLoopBoundAtPlayhead(player, 'from'),
  ']': (player) => setLoopBoundAtPlayhead(player, 'to'),
  '\\': (player) => player.loop(null),
  ...digitKeyBindings,
}

export const listenForSpeakerKeys = (
  player: Player,
  step: (direction: 1 | -1) => void,
  isTextSlide: boolean,
): (() => void) =>
  listenForShortcuts(({ key, ctrlKey, metaKey }, focused) => {
    if (ctrlKey || metaKey) return undefined
    if (focused.matches('input[type=number]') && focusedControlHandlesKey(focused, key)) return undefined
    if (key === ' ' && focused.matches('button, input')) return undefined
    if (isTextSlide) {
      const direction = textSlideKeyDirections[key]
      if (direction) return focused.closest('[role=menu]') ? undefined : () => step(direction)
      if (key.toLowerCase() !== 'b') return undefined
    }
    const action =
      navigationKeys[key] ?? (useUiStore.getState().letterKeys ? letterShortcuts[key.toLowerCase()] : undefined)
    return action && (() => action(player, step))
  })
