import type { RunPlan } from '../../core/engine/plan.ts'
import type { Micros } from '../../core/engine/protocol.ts'
import { isEndlessRun } from '../../core/engine/run/extension.ts'
import { isUneditedRun } from '../../core/engine/scenario/user-edits.ts'
import type { Timeline } from '../../core/engine/timeline.ts'
import { isCaptionWorthy, type TraceEvent } from '../../core/engine/trace.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import { getCaptionCues } from './caption-pacing.ts'
import type { SlowMotionInterval } from './slow-motion.ts'

// All durations in ms are real time at normal speed.

/** The time to read a caption of a kind that the user has not seen recently. */
export const READING_MS = 1200
/** A kind of caption is familiar for this long after it was shown. */
const FAMILIAR_MS = 10_000
/** A familiar caption is recognized faster. The limit keeps a busy run from crawling. */
const FAMILIAR = { readingMs: 800, maxSlowdown: 2 }
/** A caption that is replaced sooner than this is part of a burst, of which only the last caption is read. */
const BURST_MS = 120

/** Returns true if the captions describe the run's events, and not the author's story or the effect of an edit. */
export const isNarratedByEvents = (plan: RunPlan): boolean =>
  getCaptionCues(plan).length === 0 && (isEndlessRun(plan) || isUneditedRun(plan))

/** Captions of one kind differ only in names and numbers, like the votes of an election. A series is read once. */
const getCaptionKind = (event: TraceEvent): string => (event.kind === 'note' ? `note ${event.note}` : event.kind)

/** Follows the captions of a run, and collects the intervals that would pass too fast to read them. */
class CaptionReader {
  readonly intervals: SlowMotionInterval[] = []
  private readonly timeline: Timeline
  private readonly lastReadAt = new Map<string, Micros>()
  private scannedCount = 0
  private series: { readonly kind: string; readonly from: Micros } | undefined

  constructor(timeline: Timeline) {
    this.timeline = timeline
  }

  readUntil(until: Micros): void {
    this.timeline.advanceTo(until)
    const { trace } = this.timeline
    let caption: TraceEvent | undefined
    for (let event = trace[this.scannedCount]; event && event.at <= until; event = trace[++this.scannedCount]) {
      if (isCaptionWorthy(event)) caption = event
      // Only the last of several simultaneous captions is shown.
      if (!caption || trace[event.id + 1]?.at === event.at) continue
      this.show(getCaptionKind(caption), caption.at)
      caption = undefined
    }
  }

  private show(nextKind: string, to: Micros): void {
    if (nextKind === this.series?.kind) return
    const { kind, from } = this.series ?? { kind: nextKind, from: to }
    this.series = { kind: nextKind, from: to }
    const { pace } = this.timeline.plan
    const shownMs = (to - from) / pace
    if (shownMs < BURST_MS) return
    const isFamiliar = (from - (this.lastReadAt.get(kind) ?? -Infinity)) / pace < FAMILIAR_MS
    this.lastReadAt.set(kind, to)
    const minDurationMs = isFamiliar ? Math.min(FAMILIAR.readingMs, shownMs * FAMILIAR.maxSlowdown) : READING_MS
    if (minDurationMs > shownMs) this.intervals.push({ from, to, minDurationMs })
  }
}

const getReader = memoizeWeak((timeline: Timeline) => new CaptionReader(timeline))

/**
 * Returns when playback slows down between `from` and `to`, so that a caption can be read before the next one replaces
 * it. The delay is spread over the whole time between the two. Simulates a little beyond `to`, to find the next caption.
 */
export function getReadingSlowMotion(
  timeline: Timeline,
  from: number,
  to: number,
  speed: number,
): readonly SlowMotionInterval[] {
  const { plan } = timeline
  if (!isNarratedByEvents(plan)) return []
  const reader = getReader(timeline)
  reader.readUntil(Math.min(Math.ceil(to + READING_MS * plan.pace), plan.endsAt))
  const first = reader.intervals.findLastIndex((interval) => interval.to <= from) + 1
  // Unlike an animation, reading gets more time at a lower speed.
  return reader.intervals
    .slice(first)
    .map((interval) => ({ ...interval, minDurationMs: interval.minDurationMs / Math.min(speed, 1) }))
}
