/** Turns sentences about events into steps: finds their messages and timers, and gives each its time. */
import type { RunPlan } from '#engine/simulator/plan.ts'
import type { Micros, NodeId } from '#engine/simulator/protocol.ts'
import type { TraceEvent, TraceEventOf } from '#engine/simulator/trace.ts'
import { getReadingMs, type AwaitedTimer, type PlaybackStep, type StepKind } from '#visualizer/player/steps.ts'
import type { NarrationContext } from '#visualizer/scene/text/event-sentences.ts'
import { findTrigger, getEventNodes, listCauses } from './causes.ts'
import { getEndOfRest, timeStep, type Interval } from './timing.ts'

type Send = TraceEventOf<'send'>

/** The words of a step. An empty text means that the previous sentence stays. */
export interface Sentence {
  readonly kind: StepKind
  /** The earliest time at which it is true. */
  readonly at: Micros
  readonly text: string
  readonly events: readonly TraceEvent[]
}

/** Where a sequence of steps ends, and the events that happen then. */
export type Ending = Pick<Sentence, 'at' | 'events'>

export const toEventSentence = (events: readonly TraceEvent[], text: string): Sentence => ({
  kind: 'event',
  at: Math.max(...events.map(({ at }) => at)),
  text,
  events,
})

/** Only the last few messages that lead to the next step are followed. */
const MAX_HOPS = { afterEvent: 2, inWait: 1 }
/** In a large cluster, all nodes may send to all others. */
const MAX_SENDS = 256
/** An action's step covers this much playback at the run's pace, in ms. */
const ACTION_MS = 20

export const getEndOfAction = (at: Micros, { pace }: RunPlan): Micros => at + Math.ceil(ACTION_MS * pace)

/** Returns the step of a fault or a repair. It needs no simulation, so it is known at once. */
export function toActionStep(at: Micros, text: string, plan: RunPlan): PlaybackStep {
  const until = getEndOfAction(at, plan)
  const stretches = [{ from: at, to: until, durationMs: getReadingMs(text) }]
  return { kind: 'action', at, until, text, events: [], nodes: [], sends: [], stretches }
}

/** Returns a step for each sentence that fits before the ending. Each lasts until the next one. */
export function toSteps(
  sentences: readonly Sentence[],
  ending: Ending,
  run: NarrationContext,
): readonly PlaybackStep[] {
  const spaced = spaceOut(sentences).filter(({ at }) => at < ending.at)

  let inFlight: readonly Send[] = []
  return spaced.map((sentence, index) => {
    const next = spaced[index + 1] ?? ending
    const period = { from: sentence.at, to: next.at }
    const hops = sentence.kind === 'wait' ? MAX_HOPS.inWait : MAX_HOPS.afterEvent
    const candidates = [...listSendsTo(next, hops, run), ...listOwnSends(sentence, run), ...inFlight]
    inFlight = [...new Set(candidates)].filter((send) => fliesDuring(send, period)).slice(0, MAX_SENDS)
    return toStep(sentence, next, inFlight, run)
  })
}

/** Returns the time at which the picture has shown a sentence's events, and its messages have arrived. */
export const findEndOfSentence = (sentence: Sentence, run: NarrationContext): Micros =>
  Math.max(getEndOfRest(sentence.at, run.plan), ...listOwnSends(sentence, run).map(({ arrivesAt }) => arrivesAt))

/** Sentences about the same instant are 1 µs apart, so that each one is shown. */
function spaceOut(sentences: readonly Sentence[]): readonly Sentence[] {
  let earliest = 0
  return sentences.map((sentence) => {
    const at = Math.max(sentence.at, earliest)
    earliest = at + 1
    return { ...sentence, at }
  })
}

function toStep(sentence: Sentence, next: Ending, sends: readonly Send[], run: NarrationContext): PlaybackStep {
  const { kind, at, text, events } = sentence
  const flights = sends.map(toFlight)
  const idleFrom = Math.max(getEndOfRest(at, run.plan), ...flights.map(({ to }) => to))
  const timer = findAwaitedTimer(kind === 'wait' ? at : idleFrom, next, run)
  const readingMs = text === '' ? 0 : getReadingMs(text)
  const shownUntil = findEndOfSentence(sentence, run)
  const timing = { from: at, to: next.at, flights, readingMs, shownUntil, awaitsTimer: timer !== undefined }
  const stretches = timeStep(timing, run.plan)

  // The figure shows a result by its own marks.
  const isResult = kind === 'result'
  return {
    kind,
    at,
    until: next.at,
    text,
    events: events.map(({ id }) => id),
    nodes: isResult ? [] : listNodes(events),
    sends: sends.map(({ id }) => id),
    timer,
    stretches,
  }
}

const listNodes = (events: readonly TraceEvent[]): readonly NodeId[] => [...new Set(events.flatMap(getEventNodes))]

const toFlight = ({ at, arrivesAt }: Send): Interval => ({ from: at, to: arrivesAt })

const fliesDuring = ({ at, arrivesAt, messageId }: Send, { from, to }: Interval): boolean =>
  messageId.from !== messageId.to && Math.max(at, from) < Math.min(arrivesAt, to)

/** Returns the messages that a sentence names, or else those that the nodes send in the engine steps that it tells. */
function listOwnSends({ kind, events }: Sentence, { plan, trace }: NarrationContext): readonly Send[] {
  if (kind === 'result') return []

  const named = events.filter((event) => event.kind === 'send')
  if (named.length > 0) return named

  const sends: Send[] = []
  for (const event of events) {
    const trigger = findTrigger(event, trace)
    for (let effect = trace[trigger.id + 1]; effect?.step === event.step; effect = trace[effect.id + 1]) {
      if (effect.kind === 'send') sends.push(effect)
    }
  }

  // A heartbeat that leaves at the same time would compete with the sentence.
  const notable = sends.filter(({ message }) => !plan.protocol.label(message).routine)
  return notable.length > 0 ? notable : sends
}

/** Returns the last messages on the way to some events. */
function listSendsTo({ events }: Ending, hops: number, { trace }: NarrationContext): readonly Send[] {
  const listPath = (event: TraceEvent) =>
    listCauses(event, trace)
      .slice(1)
      .filter((cause) => cause.kind === 'send')
  return events.flatMap((event) => listPath(event).slice(0, hops))
}

/** Returns the timer that causes the next events, if it runs for most of the time from `from` until then. */
export function findAwaitedTimer(from: Micros, next: Ending, run: NarrationContext): AwaitedTimer | undefined {
  const [first] = next.events
  const timer = first && findTrigger(first, run.trace)
  if (timer?.kind !== 'timer' || timer.at !== first?.at || timer.forced || timer.at <= getEndOfRest(from, run.plan))
    return undefined

  const startedAt = Math.max(run.trace[timer.cause]?.at ?? 0, from)
  const isLong = timer.at - startedAt >= (timer.at - from) / 2
  return isLong ? { node: timer.node, name: timer.name, from: startedAt, firesAt: timer.at } : undefined
}
