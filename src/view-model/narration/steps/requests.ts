/** Follows a request or a command of the user to its response. */
import { msToMicros } from '#core/engine/protocol.ts'
import type { Timeline } from '#core/engine/timeline.ts'
import { isCaptionWorthy, type TraceEvent, type TraceEventOf } from '#core/engine/trace.ts'
import { uniqueBy } from '#lib/lists.ts'
import type { PlaybackStep } from '#runtime/player/steps.ts'
import { narrateEvent, type NarrationContext } from '#view-model/scene/text/event-sentences.ts'
import { findParent, isRetry, listCauses } from './causes.ts'
import { findEndOfSentence, toEventSentence, toSteps, type Sentence } from './sequence.ts'
import { fitSentences, MAX_STEPS } from './shorten.ts'

/** A request is followed for this many seconds of playback at the run's pace, or this many engine steps. */
const HORIZON = { seconds: 60, steps: 2000 }
/** Work that gets no response is followed for this many seconds. */
const UNANSWERED_SECONDS = 12
/** In real time at normal speed. */
const BUDGET_MS = 20_000

/**
 * Returns the steps from the script entry `action` to its response. Unless `isFirst`, only those two are told. It
 * simulates ahead, so it may be interrupted.
 */
export function followRequest(action: TraceEventOf<'script'>, timeline: Timeline, isFirst: boolean) {
  const run = { plan: timeline.plan, trace: timeline.trace }
  const { work, response } = simulateWork(action, timeline)

  const decisions = isFirst ? chooseDecisions(work, response, run) : []
  const tell = (event: TraceEvent) => toEventSentence([event], narrateEvent(event, run))
  const call = work.find(({ kind, at }) => kind === 'call' && at === action.at)
  const request: Sentence = { ...tell(action), events: [call ?? action] }
  const sentences = [request, ...[...decisions, ...(response ? [response] : [])].map(tell)]

  const last = sentences.at(-1) ?? request
  const ending = { at: findEndOfSentence(last, run), events: [] }
  const steps = fitSentences(sentences, BUDGET_MS, (fitted) => toSteps(fitted, ending, run))
  return steps.map((step): PlaybackStep => ({ ...step, resultAt: steps.at(-1)?.at }))
}

/** Returns the events that an action leads to through messages, and its response. A timeout begins something new. */
function simulateWork(action: TraceEventOf<'script'>, timeline: Timeline) {
  const { plan, trace } = timeline
  const toTime = (seconds: number) => action.at + msToMicros(seconds * plan.pace)
  const entry = plan.script[action.line]
  const hasClient = entry?.do === 'op' && entry.node === undefined
  const horizon = toTime(hasClient ? HORIZON.seconds : UNANSWERED_SECONDS)

  const requestId = `${action.nodes[0]}@${entry?.atMs}`
  const ids = new Set([action.id])
  const work: TraceEvent[] = []
  for (
    let event = readEvent(timeline, action.id + 1, horizon);
    event;
    event = readEvent(timeline, event.id + 1, horizon)
  ) {
    if (event.step > action.step + HORIZON.steps) break

    const call = work.find((other) => other.kind === 'call')
    if (event.kind === 'return' && event.op === call?.op.id) return { work, response: event }

    // A request that has waited in its client's queue has another cause.
    const isOwnCall = event.kind === 'call' && event.op.id === requestId
    if (isOwnCall || (event.kind !== 'timer' && ids.has(findParent(event, trace)?.id ?? -1))) {
      ids.add(event.id)
      work.push(event)
    }
  }
  return { work: work.filter(({ at }) => at <= toTime(UNANSWERED_SECONDS)), response: undefined }
}

/** Simulates until the trace has the event `id`. Returns `undefined` if that is after `horizon`. */
function readEvent(timeline: Timeline, id: number, horizon: number): TraceEvent | undefined {
  const second = msToMicros(timeline.plan.pace)
  while (id >= timeline.trace.length && timeline.frontier.at < Math.min(horizon, timeline.limitAt)) {
    timeline.advanceTo(timeline.frontier.at + second)
  }
  const event = timeline.trace[id]
  return event && event.at <= horizon ? event : undefined
}

/** Returns one note of each kind. Those on the way to the response come first, and the routine ones last. */
function chooseDecisions(work: readonly TraceEvent[], response: TraceEvent | undefined, { trace }: NarrationContext) {
  const path = response ? listCauses(response, trace) : []
  const stepsOnPath = new Set(path.map(({ step }) => step))
  const from = work[0]?.id ?? Infinity
  const onPath = trace.slice(from, response?.id ?? from).filter(({ step }) => stepsOnPath.has(step))

  const ranked = [...onPath.filter(isCaptionWorthy), ...work.filter(isCaptionWorthy), ...onPath]
  const notes = ranked.filter((event) => event.kind === 'note').filter((note) => !isRetry(note))
  const earlier = notes.filter(({ at }) => at < (response?.at ?? Infinity))
  const distinct = uniqueBy(
    uniqueBy(earlier, ({ note }) => note),
    ({ step }) => step,
  )
  return distinct.slice(0, MAX_STEPS - 1).toSorted((a, b) => a.id - b.id)
}
