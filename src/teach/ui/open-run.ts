/**
 * What Teach keeps about an open run. It is freed with the player. No field is a part of the run: each is derived from
 * the run or its lecture, or belongs to this window's view of it.
 */
import { memoizeWeak } from '#engine/lib/memoize.ts'
import type { Run } from '#engine/run/run.ts'
import type { Slide } from '#teach/lecture/slides.ts'
import type { Player } from '#visualizer/player/player.ts'
import type { RunListEntry } from '#visualizer/player/run-list.ts'

export interface Demo {
  readonly prepared: Run
  /** Identifies what can change about the prepared run while it is presented. */
  readonly key: string
  slides: readonly Slide[] | undefined
  loading?: Promise<void> | undefined
}

interface TeachState {
  /** View: the run that the lecturer prepared, before any edits made while presenting. */
  preparedRun?: Run
  /** Derived: the slides of a user's demo, which depend on its results. */
  demo?: Demo | undefined
  /** Derived: the last request for the times of a demo's verdicts, outside a lecture. */
  verdictRequest?: { readonly run: Run; readonly loading: Promise<void> }
  /** View: the id under which the windows of a lecture know these runs. */
  syncedRuns?: { readonly id: string; readonly runs: readonly RunListEntry[] }
  /** View: the link of the lecturer's run, while a student's player shows that run unmodified. */
  followedLink?: string | undefined
  /** View: the run that a reload restored from the autosave. That is delayed, so a room's stored work may be newer. */
  restoredRun?: Run
}

export const getTeachState = memoizeWeak((_player: Player): TeachState => ({}))
