import { memoizeWeak } from '../../lib/memoize.ts'
import { msToMicros, type Micros } from '../../core/engine/protocol.ts'
import { getLeadershipIntervals, getRoleChanges } from '../../core/engine/role-history.ts'
import type { Moment } from '../../core/engine/timeline.ts'
import type { TraceEvent } from '../../core/engine/trace.ts'
import type { Run } from '../run.ts'
import { haltsOf, stopsOf } from './stops.ts'

/** Of watching: what follows that soon belongs to it. */
const SOON_SECONDS = 0.5

/**
 * Where whoever steps from stop to stop halts in a run for which none were written: after a fault, after what surprises, and when somebody
 * begins to lead. Plays the run to its end.
 */
export function tellingMoments(run: Run): readonly Moment[] {
  const { timeline } = run
  const { endsAt, pace } = timeline.plan
  timeline.advanceTo(endsAt)
  const told = timeline.trace.flatMap((event) => (isTelling(event) ? event.at : []))
  const times = [...takeovers(run), ...told].filter((at) => at > 0 && at < endsAt).toSorted((a, b) => a - b)
  const isLast = (at: Micros, i: number) => (times[i + 1] ?? Infinity) - at > msToMicros(pace * SOON_SECONDS)
  return times.filter(isLast).map((at) => timeline.momentAt(at))
}

/** So many steps of a run are played at a time, lest a frame wait for it. */
const STEPS_AT_ONCE = 256

/** Plays a run a little further towards its end. Whether it is there. */
function isPlayedOut({ timeline, plan }: Run): boolean {
  for (let step = 0; step < STEPS_AT_ONCE && timeline.frontier.at < plan.endsAt; step++) {
    if (!timeline.advanceStep()) timeline.advanceTo(plan.endsAt)
  }
  return timeline.frontier.at >= plan.endsAt
}

/** Of watching: what the last thing leads to. */
const AFTER_SECONDS = 2

/**
 * From when on nothing comes any more in a demo: no fault, no stop and nothing telling. Never where its author has played on past the end.
 * Ask again and again: each time the run is played a little further, and only at its end can it be told.
 */
export function overSince(run: Run): Micros {
  const { plan } = run
  const isPlayedOn = plan.endsAt !== msToMicros(plan.authored.endMs)
  return isPlayedOn || stopsOf(plan).length === 0 || !isPlayedOut(run) ? Infinity : quietSince(run)
}

const quietSince = memoizeWeak((run: Run): Micros => {
  const { timeline, plan } = run
  const last = Math.max(
    ...[...tellingMoments(run), ...haltsOf(timeline).map(({ moment }) => moment)].map(({ at }) => at),
  )
  return last + msToMicros(plan.pace * AFTER_SECONDS)
})

const isTelling = (event: TraceEvent): boolean =>
  event.kind === 'script' || (event.kind === 'note' && event.tier === 'surprising')

/** When somebody leads who did not just before. */
const takeovers = ({ timeline }: Run): readonly Micros[] =>
  getLeadershipIntervals(getRoleChanges(timeline, timeline.frontier)).flatMap(({ from, leaders: who }, i, reigns) =>
    who.some((id) => !reigns[i - 1]?.leaders.includes(id)) ? from : [],
  )
