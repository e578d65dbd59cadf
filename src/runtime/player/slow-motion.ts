import { getUserEdits, isAuthoredRun } from '../../core/engine/user-edits.ts'
import { msToMicros, type Micros } from '../../core/engine/protocol.ts'
import type { InterventionKind } from '../../core/engine/interventions.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { Timeline } from '../../core/engine/timeline.ts'
import type { TraceEventOf } from '../../core/engine/trace.ts'

/** A stretch of a run in which something is to be seen: it takes at least so long to watch. */
export interface SlowInterval {
  readonly from: Micros
  readonly to: Micros
  readonly leastMs: number
}

/** How long the stage draws what happens in no time at all, in ms of watching. */
export const LASTS_MS = { crack: 250, cut: 400, crash: 300, clash: 850, tear: 300 }

const STANDS: Partial<Record<InterventionKind, number>> = {
  partition: LASTS_MS.cut,
  heal: LASTS_MS.cut,
  crash: LASTS_MS.crash,
}
/** More than this of one kind is repetition. */
const MOST_ALIKE = 3
/** From rim to rim. */
const FLIGHT_MS = 500
/** What an own act leads to is followed at a quarter of the speed, for so long. */
const AFTERMATH = { lastsMs: 1500, share: 1 / 4 }
/** µs of the run in a ms of watching: it hardly moves, but the views go on looking at it. */
export const STANDING = 0.1

const standing = (at: Micros, leastMs: number): SlowInterval => ({
  from: at,
  to: at + Math.ceil(leastMs * STANDING),
  leastMs,
})

/** What the script does, what a learner has done, and where the story says that a promise breaks: all known beforehand. */
export const standsOf = memoizeWeak((plan: Plan): readonly SlowInterval[] => {
  const counts = new Map<InterventionKind, number>()
  const faults = plan.script.flatMap(({ atMs, do: kind }): readonly SlowInterval[] => {
    const leastMs = STANDS[kind]
    const count = (counts.get(kind) ?? 0) + 1
    counts.set(kind, count)
    return leastMs === undefined || count > MOST_ALIKE ? [] : [standing(msToMicros(atMs), leastMs)]
  })
  const breaks = ((isAuthoredRun(plan) && plan.scenario.beats) || []).flatMap(({ atMs, isBroken }) =>
    isBroken ? standing(msToMicros(atMs), LASTS_MS.clash) : [],
  )
  const aftermaths = getUserEdits(plan).flatMap(
    ({ intervention: line, isRemoved: isTakenAway }): readonly SlowInterval[] => {
      const { lastsMs, share } = AFTERMATH
      const from = msToMicros(line.atMs)
      return isTakenAway ? [] : [{ from, to: from + Math.ceil(lastsMs * share * plan.pace), leastMs: lastsMs }]
    },
  )
  return [...faults, ...breaks, ...aftermaths]
})

interface Flights {
  seen: number
  readonly kinds: Set<string>
  readonly slow: SlowInterval[]
}

const flightsIn = memoizeWeak((_timeline: Timeline): Flights => ({ seen: 0, kinds: new Set(), slow: [] }))

const none: readonly SlowInterval[] = []

/**
 * In a story that has sentences the first message of each kind, and those that bring what it tells, as far as the timeline has been played.
 * Counts on from where it left off.
 */
export function flightsOf(timeline: Timeline): readonly SlowInterval[] {
  const { trace, plan } = timeline
  if (!isAuthoredRun(plan) || !plan.scenario.beats) return none
  const flights = flightsIn(timeline)
  for (; flights.seen < trace.length; flights.seen++) {
    const event = trace[flights.seen]
    if (event?.kind !== 'send') continue
    const { type, sentAt } = event.birth
    if (flights.kinds.has(type) && !isDecisive(event, plan)) continue
    flights.kinds.add(type)
    flights.slow.push({ from: sentAt, to: event.arrivesAt, leastMs: FLIGHT_MS })
  }
  return flights.slow
}

/** Times are written in whole milliseconds. */
const isDecisive = ({ arrivesAt }: TraceEventOf<'send'>, plan: Plan): boolean =>
  isAuthoredRun(plan) && (plan.scenario.beats ?? []).some(({ atMs }) => Math.abs(msToMicros(atMs) - arrivesAt) < 1000)
