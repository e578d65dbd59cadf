import { usesManualDelivery } from '#core/engine/network/scheduler-moves.ts'
import type { RunPlan } from '#core/engine/plan.ts'
import { msToMicros, type Micros } from '#core/engine/protocol.ts'
import { isEndlessRun } from '#core/engine/run/extension.ts'
import { getUserScriptEdits } from '#core/engine/scenario/user-edits.ts'
import { isCaptionWorthy, type TraceEvent } from '#core/engine/trace.ts'
import { groupBy } from '#lib/lists.ts'
import { memoizeWeak } from '#lib/memoize.ts'
import type { Run } from '#runtime/run.ts'
import { getCaptionCues, getReadingMs } from './caption-pacing.ts'
import { findOutdatedTime, getEventNodes, isConsequence, listCauses } from './current-events.ts'
import { getEventKind, isFaultEvent, sortByImportance } from './event-importance.ts'
import type { FastForwardInterval } from './fast-forward.ts'
import { getApplicablePausePoints } from './pause-points.ts'
import type { SlowMotionInterval } from './slow-motion.ts'

// All durations in ms are real time at normal speed.

/** An event that matters, with the slow motion in which its caption is read. */
export interface KeyEvent extends SlowMotionInterval {
  readonly event: TraceEvent
}

/** The pacing of the first seconds of a sandbox. */
interface Opening {
  readonly keyEvents: readonly KeyEvent[]
  /** The stretches between the key events, if they are too long to play at the normal pace. */
  readonly fastIntervals: readonly FastForwardInterval[]
  readonly endsAt: Micros
}

const NO_OPENING: Opening = { keyEvents: [], fastIntervals: [], endsAt: 0 }

const KEY_EVENT_COUNT = { min: 3, max: 5 }
/** Key events are chosen from this much of the run at its normal pace. The steps keep a large run from starting late. */
const HORIZON = { durationMs: 20_000, steps: 2000 }
/** The time for a whole opening, and the part of it that the key events may take. */
const BUDGET = { totalMs: 20_000, keyEventsMs: 17_000 }
/** A key event's caption gets the time to read it, within these limits. */
const CAPTION = { minMs: 2500, maxMs: 5000 }
/** A key event slows down at most this much of the run at its normal pace. A diagram pauses soon after the last. */
const MAX_SLOWED_MS = { inner: 1500, last: 500 }
/** A consequence of the previous key event is preferred to the first event of its kind, if it is at most this much later. */
const MAX_CONSEQUENCE_DELAY_MS = 900
/** A smaller speedup is not worth the change of pace. */
const MIN_FACTOR = 1.5

/** Returns true for a sandbox with any settings, as long as the user only watches it. */
const hasOpening = (plan: RunPlan): boolean =>
  isEndlessRun(plan) &&
  getUserScriptEdits(plan).length === 0 &&
  getCaptionCues(plan).length === 0 &&
  getApplicablePausePoints(plan).length === 0 &&
  !usesManualDelivery(plan.scenario)

/** Returns the key events of a run's opening, and their pacing. Simulates the opening, so it may be interrupted. */
export const getOpening = memoizeWeak((run: Run): Opening => {
  const { plan } = run
  if (!hasOpening(plan)) return NO_OPENING

  const startsAt = msToMicros(plan.scenario.stage?.startMs ?? 0)
  const keyEvents = addSlowMotion(run, chooseEvents(run, simulateOpening(run, startsAt)))

  const gaps = keyEvents.map(({ from }, i) => ({ from: keyEvents[i - 1]?.to ?? startsAt, to: from }))
  const gapsMs = gaps.reduce((sum, { from, to }) => sum + to - from, 0) / plan.pace
  const keyEventsMs = keyEvents.reduce((sum, { minDurationMs }) => sum + minDurationMs, 0)
  const factor = gapsMs / (BUDGET.totalMs - keyEventsMs)

  const fastIntervals = factor < MIN_FACTOR ? [] : gaps.map((gap) => ({ ...gap, factor }))
  return { keyEvents, fastIntervals, endsAt: keyEvents.at(-1)?.to ?? 0 }
})

/** Returns the events from which the key events are chosen. They do not depend on how far the run has been played. */
function simulateOpening({ plan, timeline }: Run, startsAt: Micros): readonly TraceEvent[] {
  const horizon = Math.min(startsAt + HORIZON.durationMs * plan.pace, msToMicros(plan.authored.endMs))
  while (timeline.frontier.at <= horizon && timeline.frontier.step < HORIZON.steps && timeline.advanceStep());

  const count = timeline.traceCount({ at: horizon, step: Math.min(timeline.momentAt(horizon).step, HORIZON.steps) })
  return timeline.trace.slice(0, count).filter(({ at }) => at >= startsAt)
}

/** Returns the events that the sandbox declares. If its size or settings leave too few of them, adds others. */
function chooseEvents(run: Run, events: readonly TraceEvent[]): readonly TraceEvent[] {
  const isVisible = (event: TraceEvent) => findOutdatedTime(run.timeline, event) > event.at
  const chosen = findDeclaredEvents(run, events).filter(isVisible).slice(0, KEY_EVENT_COUNT.max)

  const fillUp = (candidates: readonly TraceEvent[], count: number) => {
    for (const event of candidates) {
      const isNewInstant = chosen.every(({ at }) => at !== event.at)
      if (chosen.length < count && isNewInstant && isVisible(event)) chosen.push(event)
    }
  }
  if (chosen.length < KEY_EVENT_COUNT.min) fillUp(rankCaptionedEvents(run, events), KEY_EVENT_COUNT.max)
  fillUp(traceFirstRequest(run, events), KEY_EVENT_COUNT.min)
  return chosen.toSorted((a, b) => a.id - b.id)
}

/** Finds an event of each declared kind after the previous one. Prefers its consequences, so as to follow one request. */
function findDeclaredEvents({ plan, timeline }: Run, events: readonly TraceEvent[]): readonly TraceEvent[] {
  const found: TraceEvent[] = []
  for (const declared of plan.scenario.stage?.keyEvents ?? []) {
    const [kind, node] = declared.split('@')
    const isMatch = (event: TraceEvent) =>
      getEventKind(event, plan) === kind && (node === undefined || getEventNodes(event).includes(node))

    const previous = found.at(-1)
    const matches = events.filter((event) => event.at > (previous?.at ?? -1) && isMatch(event))
    const [first] = matches
    if (!first) continue

    const near = matches.filter(({ at }) => at <= first.at + MAX_CONSEQUENCE_DELAY_MS * plan.pace)
    found.push(near.find((event) => previous && isConsequence(timeline, event, previous)) ?? first)
  }
  return found
}

/** Returns the first captioned event of each kind. The most important come first, and among equals the rarest. */
function rankCaptionedEvents(run: Run, events: readonly TraceEvent[]): readonly TraceEvent[] {
  const { plan, timeline } = run
  const captioned = events.filter((event) =>
    event.kind === 'script' ? isFaultEvent(event, plan) : isCaptionWorthy(event),
  )
  const kinds = groupBy(captioned, (event) => getEventKind(event, plan))
  const count = (event: TraceEvent) => kinds.get(getEventKind(event, plan))?.length ?? 0

  const firsts = [...kinds.values()].flatMap((kind) => kind.slice(0, 1))
  return sortByImportance(run, timeline.frontier, firsts, (a, b) => count(a) - count(b))
}

/** Returns the first request that gets a response, and the arrivals of the messages that lead to the response. */
function traceFirstRequest({ timeline }: Run, events: readonly TraceEvent[]): readonly TraceEvent[] {
  const response = events.find(({ kind }) => kind === 'return')
  const causes = response ? listCauses(timeline, response, events[0]?.step) : []
  return causes.filter(({ kind }) => kind === 'call' || kind === 'deliver').toReversed()
}

/** Slows down from each event until the picture moves on, and shares the time among the events. */
function addSlowMotion({ plan, timeline }: Run, events: readonly TraceEvent[]): readonly KeyEvent[] {
  const getExtraMs = (event: TraceEvent) => estimateReadingMs(event, plan) - CAPTION.minMs
  const wantedMs = events.reduce((sum, event) => sum + getExtraMs(event), 0)
  const spareMs = Math.max(BUDGET.keyEventsMs - events.length * CAPTION.minMs, 0)
  const share = wantedMs > spareMs ? spareMs / wantedMs : 1

  return events.map((event, i) => {
    const nextAt = events[i + 1]?.at
    const maxMs = nextAt === undefined ? MAX_SLOWED_MS.last : MAX_SLOWED_MS.inner
    const to = Math.min(nextAt ?? Infinity, findOutdatedTime(timeline, event), event.at + maxMs * plan.pace)
    return { event, from: event.at, to, minDurationMs: CAPTION.minMs + getExtraMs(event) * share }
  })
}

/** A note's caption is about as long as its template. Other captions are short. */
function estimateReadingMs(event: TraceEvent, { protocol }: RunPlan): number {
  const template = event.kind === 'note' ? protocol.noteTemplates[event.note] : undefined
  return Math.min(Math.max(getReadingMs(template ?? ''), CAPTION.minMs), CAPTION.maxMs)
}
