import type { Micros } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import type { TraceEvent } from '../../../core/engine/trace.ts'
import { timeText } from '../../scene/display-names.ts'
import { isTold, narrate } from '../../scene/narrate.ts'
import type { RunEntry } from '../../../runtime/player/run-list.ts'
import { findDivergence, countSharedSteps } from '../../../runtime/player/divergence.ts'
import type { Run } from '../../../runtime/run.ts'
import { differencesOf } from './differences.ts'
import { strings } from './strings.ts'

/** A run as far as it was shown. */
export interface Seen {
  readonly plan: Plan
  readonly trace: readonly TraceEvent[]
  /** So many of its events have been shown. */
  readonly count: number
  /** Up to there. */
  readonly at: Micros
}

interface Telling {
  readonly at: Micros
  readonly step: number
  readonly text: string
}

/** What happens in one run from where the two part. */
interface Branch {
  /** The first event that the other run does not have, or with which it does something else; undefined: none so far. */
  readonly first: Telling | undefined
  /** The first that the other run does not tell in the same words, if possible one that is worth telling; undefined: none so far. */
  readonly told: Telling | undefined
}

export interface TraceDivergence {
  /** Up to here both runs are the same, event for event. */
  readonly at: Micros
  readonly a: Branch
  readonly b: Branch
}

/** How two runs part at the place `index` of both traces. Undefined while that has not been shown of both. */
export function partingAt(index: number, a: Seen, b: Seen): TraceDivergence | undefined {
  const at = Math.min(a.trace[index]?.at ?? Infinity, b.trace[index]?.at ?? Infinity)
  // Where one goes on, the other may have nothing to do for a while.
  const isShown = ({ trace, count, at: until }: Seen): boolean =>
    index < count || (until >= at && trace[index]?.at !== at)
  if (at === Infinity || !isShown(a) || !isShown(b)) return undefined
  const [toldA, toldB] = toldApart(index, a, b)
  return {
    at,
    a: { first: firstOf(index, a), told: toldA },
    b: { first: firstOf(index, b), told: toldB },
  }
}

/** What is worth telling may be the same in both: then a note says best what is not, and after that anything. */
const worth: readonly ((event: TraceEvent) => boolean)[] = [isTold, ({ kind }) => kind === 'note', () => true]

function toldApart(index: number, a: Seen, b: Seen): readonly (Telling | undefined)[] {
  for (const isWorth of worth) {
    const [tellsA, tellsB] = [tellingsFrom(index, a, isWorth), tellingsFrom(index, b, isWorth)]
    const told = [firstNot(tellsA, tellsB), firstNot(tellsB, tellsA)]
    if (told.some((each) => each !== undefined)) return told
  }
  return []
}

function firstOf(index: number, seen: Seen): Telling | undefined {
  const event = index < seen.count ? seen.trace[index] : undefined
  return event && telling(event, seen)
}

const telling = (event: TraceEvent, { plan, trace }: Seen): Telling => ({
  at: event.at,
  step: event.step,
  text: narrate(event, { plan, trace }),
})

const tellingsFrom = (index: number, seen: Seen, isWorth: (event: TraceEvent) => boolean): readonly Telling[] =>
  seen.trace
    .slice(index, seen.count)
    .filter(isWorth)
    .slice(0, LOOK_AHEAD)
    .map((event) => telling(event, seen))

/** So many sentences are enough to find the first that the other run does not have. */
const LOOK_AHEAD = 40

const firstNot = (mine: readonly Telling[], others: readonly Telling[]): Telling | undefined =>
  mine.find(({ text }) => !others.some((other) => other.text === text))

type Pair = readonly [RunEntry, RunEntry]

/** How the two compared runs part, as far as both were shown; undefined: they have not. */
export function partingIn([a, b]: Pair): TraceDivergence | undefined {
  const { timeline } = a.run
  const last = Math.min(countSharedSteps(timeline, b.run.timeline), a.frontier.step, b.frontier.step)
  const apart = apartBy(a.run, b.run, last)
  const index =
    apart === undefined
      ? findDivergence(timeline, b.run.timeline)
      : apart && timeline.traceCount(timeline.momentOfStep(apart - 1))
  return index === undefined ? undefined : partingAt(index, seenOf(a), seenOf(b))
}

/** With other data, or a setting that lays it out otherwise, two runs are not the same until something happens. */
export const beginAlike = ([a, b]: Pair): boolean => apartBy(a.run, b.run, 0) !== 0

/** Of two runs: the last step after which they were found in the same state, and the first after which they were not. */
interface Walk {
  alike: number
  apart?: number
}

const walksOf = memoizeWeak((_run: Run) => new WeakMap<Run, Walk>())

/** Under another rule a server may do something else with the same message: the step of that, where no event differs yet. */
function apartBy(a: Run, b: Run, last: number): number | undefined {
  const walk = walksOf(a).get(b) ?? { alike: -1 }
  walksOf(a).set(b, walk)
  const look = (step: number): void => {
    const [one, other] = [a, b].map((run) => ({ run, moment: run.timeline.momentOfStep(step) }))
    if (one && other && differencesOf(one, other).length > 0) walk.apart = step
    else walk.alike = step
  }
  if (walk.apart === undefined && walk.alike < 0) look(0)
  if (walk.apart === undefined && walk.alike < last) look(last)
  while (walk.apart !== undefined && walk.apart - walk.alike > 1) look((walk.alike + walk.apart) >> 1)
  return walk.apart
}

const seenOf = ({ run: { plan, timeline }, frontier }: RunEntry): Seen => ({
  plan,
  trace: timeline.trace,
  count: timeline.traceCount(frontier),
  at: frontier.at,
})

/** What comes next in each run; one sentence where no words tell them apart. */
export function nextIn({ a, b }: TraceDivergence, plan: Plan): readonly string[] {
  const next = [a, b].flatMap(({ told, first }) => told ?? first ?? [])
  const isAlike = next.length > 1 && next[0]?.text === next[1]?.text
  return (isAlike ? next.slice(0, 1) : next).map(({ at, text }) =>
    strings[isAlike ? 'nextInBoth' : 'next']({ time: timeText(at, plan), what: text }),
  )
}
