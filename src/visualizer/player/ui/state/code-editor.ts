import { create } from 'zustand'
import type { Player } from '#visualizer/player/player.ts'
import { revealInspectorTab } from './actions/inspector.ts'
import { useUiStore } from './ui-store.ts'
import { useOffers, usePlayer } from './usePlayer.ts'

interface CodeEditorState {
  /** The player whose Algorithm tab shows the code instead of the pseudocode. */
  readonly player: Player | null
  /** The names of functions, of which the editor opens the first that exists. */
  readonly functions: readonly string[]
}

export const useCodeEditor = create<CodeEditorState>()(() => ({ player: null, functions: [] }))

export function openCodeEditor(player: Player, functions: readonly string[] = []): void {
  useCodeEditor.setState({ player, functions })
  revealInspectorTab('algorithm')
}

export const closeCodeEditor = (): void => useCodeEditor.setState(useCodeEditor.getInitialState())

/** Returns true if the Algorithm tab has the code. The pseudocode is not true of a changed algorithm. */
export function useHasCodeEditor(): boolean {
  const isOpened = useCodeEditor().player === usePlayer()
  return useOffers('ownCode') || isOpened
}

export function useIsCodeEditorShown(): boolean {
  const isTabOpen = useUiStore((ui) => ui.tab === 'algorithm')
  return useHasCodeEditor() && isTabOpen
}
