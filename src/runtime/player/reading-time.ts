import type { RunPlan } from '../../core/engine/plan.ts'
import { isEndlessRun } from '../../core/engine/run/extension.ts'
import { isUneditedRun } from '../../core/engine/scenario/user-edits.ts'
import { getCaptionCues } from './caption-pacing.ts'

/** The time to read a caption of a kind that the user has not seen recently. */
export const READING_MS = 1200

/** Returns true if the captions describe the run's events, and not the author's story or the effect of an edit. */
export const isNarratedByEvents = (plan: RunPlan): boolean =>
  getCaptionCues(plan).length === 0 && (isEndlessRun(plan) || isUneditedRun(plan))
