import { create } from 'zustand'
import type { MessageId } from '#engine/simulator/trace.ts'
import type { CodeEditorHandle } from '#visualizer/base/ui/code-editor/codemirror.ts'

interface ChallengeEditorUiState {
  /** The side that is shown on screens too narrow for both. */
  readonly side: 'program' | 'run'
  readonly panel: 'reference' | 'programs' | 'submit' | null
  readonly hoveredMessage: MessageId | null
  readonly editor: CodeEditorHandle | null
}

export const useChallengeEditorUi = create<ChallengeEditorUiState>()(() => ({
  side: 'program',
  panel: null,
  hoveredMessage: null,
  editor: null,
}))

export function showPane(side: ChallengeEditorUiState['side']): void {
  useChallengeEditorUi.setState({ side })
  // On phones the page may be scrolled down to the verdict, which is below the stage.
  if (side === 'run')
    requestAnimationFrame(() => document.querySelector('.page-stage')?.scrollIntoView({ block: 'nearest' }))
}

export const showEditorPanel = (panel: ChallengeEditorUiState['panel']): void =>
  useChallengeEditorUi.setState({ panel })

export function goToEditorLine(line: number): void {
  showPane('program')
  // Wait a frame, because a hidden editor cannot take focus.
  requestAnimationFrame(() => useChallengeEditorUi.getState().editor?.goTo(line))
}
