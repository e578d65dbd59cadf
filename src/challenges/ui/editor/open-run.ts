/**
 * What the challenges keep about an open run. It is freed with the player. No field is a part of the run, whose program
 * is in its scenario.
 */
import type { CodingChallenge } from '#challenges/levels/challenge.ts'
import { memoizeWeak } from '#engine/lib/memoize.ts'
import type { Player } from '#visualizer/player/player.ts'

/** Identifies the program being edited and where it is saved. Persists when the run is replaced. */
export interface EditingContext {
  /** Key of the `StoredProgram`, which is created on the first keystroke. */
  readonly key: string
  readonly challenge: CodingChallenge | undefined
  readonly initialText: string
}

interface ChallengeState {
  /** View: the stored program and the challenge that the editor shows beside this run. */
  context?: EditingContext
  /** View: true if the run has faults that the user added before the last change to the program. */
  hasEarlierEdits: boolean
  /** View: true if the user has selected this run or moved its playhead, so a failed test must not replace it. */
  isInspected: boolean
}

export const getChallengeState = memoizeWeak((_player: Player): ChallengeState => ({
  hasEarlierEdits: false,
  isInspected: false,
}))
