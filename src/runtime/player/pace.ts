import { isAuthoredRun } from '../../core/engine/user-edits.ts'
import { msToMicros, type Micros } from '../../core/engine/protocol.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { CueFocus } from '../../core/engine/scenario.ts'
import { standsOf, type SlowInterval } from './slow-motion.ts'

/** A sentence of the story, and from when on it stands there. */
interface Beat {
  readonly at: Micros
  readonly say: string
  readonly isBroken: boolean
  readonly eye: CueFocus | undefined
}

/** What is said of a run while it plays; nothing where it is not the one that this was written for. */
export const beatsOf = memoizeWeak((plan: Plan): readonly Beat[] => {
  const beats: Beat[] = []
  for (const { atMs, say, isBroken = false, eye } of (isAuthoredRun(plan) && plan.scenario.beats) || []) {
    // Of several at one instant, each has its turn.
    beats.push({ at: Math.max(msToMicros(atMs), (beats.at(-1)?.at ?? -1) + 1), say, isBroken, eye })
  }
  return beats
})

/** The sentence that stands there at a time; undefined before the first one. */
export const beatAt = (plan: Plan, at: Micros): Beat | undefined => beatsOf(plan).findLast((beat) => beat.at <= at)

/** The one before it was said then: what has happened since is what a sentence tells. */
export const saidBefore = (plan: Plan, { at }: Beat): Micros => beatsOf(plan).findLast((beat) => beat.at < at)?.at ?? 0

/** As people read from a wall. */
const READ_PER_SECOND = 17
const LEAST_MS = 1500
/** That a promise is broken, and which one. */
const BROKEN_MS = 1000
/** Before the first sentence, from a question to what follows it, and after the last one. */
const BRIEF_MS = 900
/** However long it stands. */
const LEAST_MOVING = 0.4
/** Before a promise breaks the run slows down. */
const BEFORE_BREAK = { lastsMs: 400, share: 1 / 4 }

interface Stretch {
  readonly from: number
  readonly to: number
  /** µs of the run in a ms of watching. */
  readonly perMs: number
}

/**
 * From sentence to sentence, each as long as its reading takes: what is seen standing is seen while it is read. A question comes when the
 * sentence before it has been read.
 */
const stretchesOf = memoizeWeak((plan: Plan): readonly Stretch[] => {
  const beats = beatsOf(plan)
  const asked = (plan.scenario.stops ?? []).flatMap(({ when, ask }) =>
    ask !== undefined && typeof when === 'number' ? [msToMicros(when)] : [],
  )
  const marks = [
    { at: 0, lastsMs: BRIEF_MS },
    ...asked.map((at) => ({ at, lastsMs: BRIEF_MS })),
    ...beats.map(({ at, say, isBroken }) => ({
      at,
      lastsMs: Math.max(LEAST_MS, (say.length / READ_PER_SECOND) * 1000) + (isBroken ? BROKEN_MS : 0),
    })),
  ].toSorted((a, b) => a.at - b.at)
  return marks.flatMap(({ at, lastsMs }, i): readonly Stretch[] => {
    const next = marks[i + 1]
    const to = next?.at ?? plan.endsAt
    if (to <= at) return []
    const stoodMs = standsOf(plan).reduce(
      (sum, { from, leastMs }) => sum + (from >= at && from < to ? leastMs : 0),
      next ? 0 : -BRIEF_MS,
    )
    const watchedMs = Math.max(lastsMs - stoodMs, lastsMs * LEAST_MOVING)
    const perMs = (to - at) / watchedMs
    if (!beats.some((beat) => beat.at === to && beat.isBroken)) return [{ from: at, to, perMs }]
    const slow = to - BEFORE_BREAK.lastsMs * BEFORE_BREAK.share * perMs
    return [
      { from: at, to: slow, perMs: (slow - at) / (watchedMs - BEFORE_BREAK.lastsMs) },
      { from: slow, to, perMs: perMs * BEFORE_BREAK.share },
    ]
  })
})

/** At a time the run goes so fast, until then. */
interface Pace {
  readonly perMs: number
  readonly until: number
}

/** What is left of a demo once nothing more comes in it. */
const REST_MS = 1500

function paceAt(plan: Plan, at: number, over: Micros): Pace {
  if (beatsOf(plan).length === 0) {
    if (at < over) return { perMs: plan.pace, until: over }
    return { perMs: Math.max(plan.pace, (plan.endsAt - over) / REST_MS), until: Infinity }
  }
  const stretch = stretchesOf(plan).find(({ to }) => to > at)
  return stretch ? { perMs: stretch.perMs, until: stretch.to } : { perMs: plan.pace, until: Infinity }
}

/**
 * So many µs of the run go by in so many ms on the clock on the wall, from `at` on. `unhurried`: what takes its time on the way; in fast
 * motion it takes less, in slow motion no more. `over`: from then on nothing comes that is worth waiting for.
 */
export function playedIn(
  plan: Plan,
  at: number,
  elapsedMs: number,
  {
    speed = 1,
    unhurried = standsOf(plan),
    over = Infinity,
  }: { speed?: number; unhurried?: readonly SlowInterval[]; over?: Micros } = {},
): number {
  let now = at
  for (let left = elapsedMs; left > 0;) {
    const pace = paceAt(plan, now, over)
    let { until } = pace
    let perMs = pace.perMs * speed
    for (const { from, to, leastMs } of unhurried) {
      if (from > now) until = Math.min(until, from)
      else if (to > now) {
        until = Math.min(until, to)
        perMs = Math.min(perMs, ((to - from) / leastMs) * Math.max(speed, 1))
      }
    }
    const goal = Math.min(until, now + left * perMs)
    left -= (goal - now) / perMs
    if (goal === now) break
    now = goal
  }
  return now - at
}
