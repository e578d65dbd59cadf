import { isUneditedRun } from '#core/engine/scenario/user-edits.ts'
import { msToMicros, type Micros } from '#core/engine/protocol.ts'
import type { RunPlan } from '#core/engine/plan.ts'
import { isEndlessRun } from '#core/engine/run/extension.ts'
import { memoizeWeak } from '#lib/memoize.ts'
import type { CaptionFocus } from '#core/engine/scenario/schema.ts'
import type { FastForwardInterval } from './fast-forward.ts'
import { getEventSlowMotion, type SlowMotionInterval } from './slow-motion.ts'

interface Cue {
  readonly at: Micros
  readonly text: string
  readonly isBroken: boolean
  readonly focus: CaptionFocus | undefined
}

/** Returns a run's captions with their times, or none if the user has edited the run. */
export const getCaptionCues = memoizeWeak((plan: RunPlan): readonly Cue[] => {
  if (!isUneditedRun(plan)) return []

  const cues: Cue[] = []
  for (const { atMs, say: text, isBroken = false, eye: focus } of plan.scenario.beats ?? []) {
    // Cues with the same time are spaced 1 µs apart, so that each one is shown.
    const earliest = (cues.at(-1)?.at ?? -1) + 1
    cues.push({ at: Math.max(msToMicros(atMs), earliest), text, isBroken, focus })
  }
  return cues
})

/** Returns true if the captions describe the run's events, and not the author's story or the effect of an edit. */
export const isNarratedByEvents = (plan: RunPlan): boolean =>
  getCaptionCues(plan).length === 0 && (isEndlessRun(plan) || isUneditedRun(plan))

/** Returns the caption shown at time `at`, or `undefined` before the first one. */
export const captionCueAt = (plan: RunPlan, at: Micros): Cue | undefined =>
  getCaptionCues(plan).findLast((cue) => cue.at <= at)

/** Returns the start time of the caption before this one, or 0 if this is the first. */
export const getPreviousCaptionTime = (plan: RunPlan, { at }: Cue): Micros =>
  getCaptionCues(plan).findLast((cue) => cue.at < at)?.at ?? 0

/** The assumed reading speed for captions on a projector. */
const CHARS_PER_SECOND = 17
const MIN_CAPTION_MS = 1500

/** Returns the real time that it takes to read a caption. */
export const getReadingMs = (text: string): number => Math.max(MIN_CAPTION_MS, (text.length / CHARS_PER_SECOND) * 1000)

/** Extra reading time for a caption that announces a violated guarantee. */
const VIOLATION_EXTRA_MS = 1000
/** The real time allowed before the first caption, after a question, and after the last caption. */
const BRIEF_MS = 900
/** The minimum fraction of a caption's display time in which the run advances instead of pausing for animations. */
const MIN_MOVING_FRACTION = 0.4
/** Playback slows down for this long just before a guarantee is violated. */
const BEFORE_VIOLATION = { durationMs: 400, speedFactor: 1 / 4 }

interface Segment {
  readonly from: number
  readonly to: number
  /** Playback speed, in simulated µs per real ms. */
  readonly usPerMs: number
}

/** Returns the times at which something new appears, each with the real time that it needs. */
function listReadingMarks(plan: RunPlan): readonly { readonly at: Micros; readonly durationMs: number }[] {
  const start = { at: 0, durationMs: BRIEF_MS }
  const questions = (plan.scenario.stops ?? []).flatMap(({ when, ask }) =>
    ask !== undefined && typeof when === 'number' ? { at: msToMicros(when), durationMs: BRIEF_MS } : [],
  )
  const captions = getCaptionCues(plan).map(({ at, text, isBroken }) => ({
    at,
    durationMs: getReadingMs(text) + (isBroken ? VIOLATION_EXTRA_MS : 0),
  }))

  return [start, ...questions, ...captions].toSorted((a, b) => a.at - b.at)
}

/** Splits off the end of a segment that takes `durationMs`, and slows it down. The rest makes up for the time. */
function slowDownEnd({ from, to, usPerMs }: Segment, durationMs: number): readonly Segment[] {
  const slowFrom = to - BEFORE_VIOLATION.durationMs * BEFORE_VIOLATION.speedFactor * usPerMs
  return [
    { from, to: slowFrom, usPerMs: (slowFrom - from) / (durationMs - BEFORE_VIOLATION.durationMs) },
    { from: slowFrom, to, usPerMs: usPerMs * BEFORE_VIOLATION.speedFactor },
  ]
}

/** Splits a run at its captions and questions, and gives each part a speed that leaves time to read. */
const getSegments = memoizeWeak((plan: RunPlan): readonly Segment[] => {
  const cues = getCaptionCues(plan)
  const marks = listReadingMarks(plan)

  return marks.flatMap(({ at, durationMs }, i): readonly Segment[] => {
    const next = marks[i + 1]
    const to = next?.at ?? plan.endsAt
    if (to <= at) return []

    const extraMs = next ? 0 : BRIEF_MS
    const holds = getEventSlowMotion(plan).filter(({ from }) => from >= at && from < to)
    const heldMs = holds.reduce((sum, { minDurationMs }) => sum + minDurationMs, 0)
    const movingMs = Math.max(durationMs - (heldMs - extraMs), durationMs * MIN_MOVING_FRACTION)
    const segment = { from: at, to, usPerMs: (to - at) / movingMs }

    const endsInViolation = cues.some((cue) => cue.at === to && cue.isBroken)
    return endsInViolation ? slowDownEnd(segment, movingMs) : [segment]
  })
})

/** Returns the playback speed in simulated µs per real ms, and the simulated time until which it applies. */
function paceAt(plan: RunPlan, at: number): { readonly usPerMs: number; readonly until: number } {
  if (getCaptionCues(plan).length === 0) return { usPerMs: plan.pace, until: Infinity }

  const segment = getSegments(plan).find(({ to }) => to > at)
  return segment ? { usPerMs: segment.usPerMs, until: segment.to } : { usPerMs: plan.pace, until: Infinity }
}

export interface PlaybackPacing {
  readonly speed?: number
  /** A `speed` above 1 shortens these intervals, but a speed below 1 does not lengthen them. */
  readonly slowIntervals?: readonly SlowMotionInterval[]
  /** Where these intervals overlap, the first one applies. */
  readonly fastIntervals?: readonly FastForwardInterval[]
}

/** Returns how many simulated µs playback advances from `at` during `elapsedMs` of real time. */
export function getPlayheadAdvanceUs(
  plan: RunPlan,
  at: number,
  elapsedMs: number,
  { speed = 1, slowIntervals = getEventSlowMotion(plan), fastIntervals = [] }: PlaybackPacing = {},
): number {
  let now = at
  for (let remainingMs = elapsedMs; remainingMs > 0;) {
    const pace = paceAt(plan, now)
    let { until } = pace
    let usPerMs = pace.usPerMs * speed

    for (const { from, to, minDurationMs } of slowIntervals) {
      if (from > now) {
        until = Math.min(until, from)
      } else if (to > now) {
        until = Math.min(until, to)
        const slowUsPerMs = (to - from) / minDurationMs
        usPerMs = Math.min(usPerMs, slowUsPerMs * Math.max(speed, 1))
      }
    }

    const fast = fastIntervals.find(({ from, to }) => from <= now && now < to)
    if (fast) usPerMs = Math.max(usPerMs, plan.pace * fast.factor * speed)
    for (const { from, to } of fastIntervals) {
      if (to > now) until = Math.min(until, from > now ? from : to)
    }

    const target = Math.min(until, now + remainingMs * usPerMs)
    remainingMs -= (target - now) / usPerMs
    if (target === now) break
    now = target
  }
  return now - at
}
