/** The state of Why?, which lists the events that led to a result. */
import { create } from 'zustand'
import type { Player } from '#visualizer/player/player.ts'
import { seekToMoment, type PlayerSession } from '#visualizer/player/session.ts'
import type { Result } from '#visualizer/results/result.ts'
import type { Step } from '#visualizer/results/why/steps.ts'
import { setHighlightSources } from './highlight.ts'

export interface Why {
  readonly player: Player
  /** A scenario that ends without a violation has only steps. */
  readonly result: Result | undefined
  readonly steps: readonly Step[]
  /** Says what the list of a very long run leaves out. */
  readonly remark: string
  /** The faults in force and the user's last action, if the steps omit them. */
  readonly omitted: string | undefined
  /** The session in which it was opened. Closing returns there from a step. */
  readonly origin: PlayerSession
  /** The index of the step that was chosen last. */
  readonly chosen?: number
}

export interface ListedStep {
  readonly steps: readonly Step[]
  readonly step: Step
}

interface WhyState {
  readonly why: Why | undefined
  /** The step of Explore's list that the caption tells. */
  readonly counterexampleStep?: ListedStep | undefined
}

export const useWhyStore = create<WhyState>()(() => ({ why: undefined }))

export const useIsWhyOpen = (): boolean => useWhyStore(({ why }) => why !== undefined)

/** Returns the chosen step, as long as the playhead rests on it. */
export function getShownStep({ player, steps, chosen = -1 }: Why): Step | undefined {
  const { moment, status } = player.getState()
  const step = steps[chosen]
  return status !== 'playing' && step?.at === moment.at && step.step === moment.step ? step : undefined
}

export function showWhy(why: Why): void {
  useWhyStore.setState({ why })
  setHighlightSources(why.player, { step: () => getShownStep(why)?.marks })
}

/** Shows a step in the caption and in the figure, as Why? does. Returns a function that ends this. */
export function showCounterexampleStep(player: Player, counterexampleStep: ListedStep): () => void {
  useWhyStore.setState({ counterexampleStep })
  setHighlightSources(player, { step: () => counterexampleStep.step.marks })

  return () => {
    useWhyStore.setState({ counterexampleStep: undefined })
    if (!useWhyStore.getState().why) setHighlightSources(player, { step: undefined })
  }
}

export function chooseStep(why: Why, chosen: number): void {
  const step = why.steps[chosen]
  if (!step) return

  why.player.pause()
  why.player.seekToMoment({ at: step.at, step: step.step })
  showWhy({ ...why, chosen })
}

/** Closes the list, and leaves the playhead where it is. */
export function dismissWhy(): void {
  const { why } = useWhyStore.getState()
  if (!why) return

  useWhyStore.setState({ why: undefined })
  setHighlightSources(why.player, { step: undefined })
}

/** Closes the list, and returns from a step to the result. */
export function closeWhy(why: Why): void {
  const { player, origin } = why
  if (getShownStep(why)) {
    const session = seekToMoment(player.session(), origin.moment, origin.exactAt)
    player.setSession({ ...session, placed: origin.placed, stop: origin.stop }, false)
  }
  dismissWhy()
}

/** Follows a clicker through the steps. The list closes beyond either end. */
export function stepThroughWhy(why: Why, direction: 1 | -1): void {
  const next = (why.chosen ?? -1) + direction
  if (why.steps[next]) chooseStep(why, next)
  else closeWhy(why)
}
