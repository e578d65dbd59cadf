import { memoizeWeak } from '../../lib/memoize.ts'
import { msToMicros, type Micros } from '../../core/engine/protocol.ts'
import { getLeadershipIntervals, getRoleChanges } from '../../core/engine/run/role-history.ts'
import type { RunMoment } from '../../core/engine/timeline.ts'
import type { TraceEvent } from '../../core/engine/trace.ts'
import type { Run } from '../run.ts'
import { getReachedPausePoints, getApplicablePausePoints } from './pause-points.ts'

/** Events closer together than this, in seconds of playback, share one automatic pause. */
const MERGE_SECONDS = 0.5

/** Simulates a run to its end and returns the moments of interventions, surprising notes and leader changes. */
export function findNotableMoments(run: Run): readonly RunMoment[] {
  const { timeline } = run
  const { endsAt, pace } = timeline.plan
  timeline.advanceTo(endsAt)
  const notableTimes = timeline.trace.flatMap((event) => (isNotable(event) ? event.at : []))
  const times = [...getLeaderChanges(run), ...notableTimes]
    .filter((at) => at > 0 && at < endsAt)
    .toSorted((a, b) => a - b)
  const isLast = (at: Micros, i: number) => (times[i + 1] ?? Infinity) - at > msToMicros(pace * MERGE_SECONDS)
  return times.filter(isLast).map((at) => timeline.momentAt(at))
}

/** The number of steps simulated per call, small enough not to block a frame. */
const STEPS_PER_BATCH = 256

/** Simulates one batch of steps. Returns true if the run has reached its end. */
function simulateBatch({ timeline, plan }: Run): boolean {
  for (let step = 0; step < STEPS_PER_BATCH && timeline.frontier.at < plan.endsAt; step++) {
    if (!timeline.advanceStep()) timeline.advanceTo(plan.endsAt)
  }
  return timeline.frontier.at >= plan.endsAt
}

/** How many seconds of playback after the last notable event the rest of a run counts as idle. */
const AFTERMATH_SECONDS = 2

/**
 * Returns the time after which a run has no more interventions, stops or notable events.
 *
 * Each call simulates a little further and returns `Infinity` until the end is reached, so call it repeatedly. Always
 * returns `Infinity` for a run that was extended or has no stops.
 */
export function findUneventfulTailStart(run: Run): Micros {
  const { plan } = run
  const isExtended = plan.endsAt !== msToMicros(plan.authored.endMs)
  return isExtended || getApplicablePausePoints(plan).length === 0 || !simulateBatch(run) ? Infinity : getIdleStart(run)
}

const getIdleStart = memoizeWeak((run: Run): Micros => {
  const { timeline, plan } = run
  const last = Math.max(
    ...[...findNotableMoments(run), ...getReachedPausePoints(timeline).map(({ moment }) => moment)].map(({ at }) => at),
  )
  return last + msToMicros(plan.pace * AFTERMATH_SECONDS)
})

const isNotable = (event: TraceEvent): boolean =>
  event.kind === 'script' || (event.kind === 'note' && event.significance === 'surprising')

const getLeaderChanges = ({ timeline }: Run): readonly Micros[] =>
  getLeadershipIntervals(getRoleChanges(timeline, timeline.frontier)).flatMap(({ from, leaders }, i, periods) =>
    leaders.some((id) => !periods[i - 1]?.leaders.includes(id)) ? from : [],
  )
