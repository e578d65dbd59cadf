import { create } from 'zustand'
import type { Player } from '#visualizer/player/player.ts'
import type { PausePointAnswer } from '#visualizer/player/session.ts'
import type { Run } from '#engine/run/run.ts'
import { usePlayer } from '#visualizer/player/ui/state/usePlayer.ts'

/** A quiz question shown on demand after the learner edits a run. It is not one of the lesson's own questions. */
interface SideQuestion {
  readonly question: string
  readonly subtitle: string
  readonly options: readonly string[]
  /** Handles the answer and returns the feedback text. */
  readonly onAnswer: (answer: PausePointAnswer) => string
}

interface SideQuestionState {
  readonly player: Player | null
  /** The run that the question is about. Another edit or an undo replaces the run and discards the question. */
  readonly run: Run | null
  readonly pending: SideQuestion | null
  /** The feedback on the last answer. */
  readonly outcome: string
}

const useStore = create<SideQuestionState>()(() => ({ player: null, run: null, pending: null, outcome: '' }))

export function useAdHocQuestion(): SideQuestion | undefined {
  const player = usePlayer()
  const state = useStore()
  return state.player === player && state.run === player.run() ? (state.pending ?? undefined) : undefined
}

/** Returns the feedback on the learner's last answer to an on-demand question, or `''` if there is none. */
export function useAdHocFeedback(): string {
  const player = usePlayer()
  const state = useStore()
  return state.player === player ? state.outcome : ''
}

export function askAdHocQuestion(player: Player, question: SideQuestion): void {
  const onAnswer = (answer: PausePointAnswer) => {
    const outcome = question.onAnswer(answer)
    useStore.setState({ pending: null, outcome })
    return outcome
  }
  useStore.setState({ player, run: player.run(), pending: { ...question, onAnswer }, outcome: '' })

  // Playback gives the answer away, whichever key or window starts it.
  if (player.getState().status === 'playing') return
  const unsubscribe = player.subscribe(() => {
    if (player.getState().status !== 'playing') return
    unsubscribe()
    useStore.setState({ pending: null })
  })
}

/** Reveals the answer to the open on-demand question. Returns false if there is none. */
export function skipAdHocQuestion(player: Player): boolean {
  const { run, pending } = useStore.getState()
  if (!pending || run !== player.run()) return false
  pending.onAnswer('skip')
  return true
}
