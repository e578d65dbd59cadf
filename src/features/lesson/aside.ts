import { create } from 'zustand'
import type { Player } from '../../runtime/player/player.ts'
import type { StopAnswer } from '../../runtime/player/session.ts'
import type { Run } from '../../runtime/run.ts'
import { usePlayer } from '../../ui/state/usePlayer.ts'

/** A question that stands in no story: asked for the asking, in a run that somebody has acted upon. */
interface Aside {
  readonly ask: string
  /** In small letters, below it. */
  readonly about: string
  readonly options: readonly string[]
  /** Returns what is to be said of it. */
  readonly onAnswer: (answer: StopAnswer) => string
}

interface Asked {
  readonly player: Player | null
  /** What was asked about: with another act, or Undo, the question is gone. */
  readonly run: Run | null
  readonly aside: Aside | null
  /** Of the last answer. */
  readonly outcome: string
}

const useStore = create<Asked>()(() => ({ player: null, run: null, aside: null, outcome: '' }))

export function useAside(): Aside | undefined {
  const player = usePlayer()
  const asked = useStore()
  return asked.player === player && asked.run === player.run() ? (asked.aside ?? undefined) : undefined
}

/** Whether what was said last is right; empty where nothing was asked. */
export function useOutcome(): string {
  const player = usePlayer()
  const asked = useStore()
  return asked.player === player ? asked.outcome : ''
}

/** Until it is answered. */
export function askAside(player: Player, aside: Aside): void {
  const onAnswer = (answer: StopAnswer) => {
    const outcome = aside.onAnswer(answer)
    useStore.setState({ aside: null, outcome })
    return outcome
  }
  useStore.setState({ player, run: player.run(), aside: { ...aside, onAnswer }, outcome: '' })
}
