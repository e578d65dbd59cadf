import type { Micros } from '../../core/engine/protocol.ts'
import type { RunPlan } from '../../core/engine/plan.ts'
import type { Timeline } from '../../core/engine/timeline.ts'
import { isCaptionWorthy } from '../../core/engine/trace.ts'
import { partitionPoint } from '../../lib/lists.ts'
import { memoizeWeak } from '../../lib/memoize.ts'

// All durations in ms are real time at normal speed.

/** An interval of simulated time that plays `factor` times as fast as normal, and without slow motion. */
export interface FastForwardInterval {
  readonly from: Micros
  readonly to: Micros
  readonly factor: number
}

/** A stretch of a run in which there is something to watch. */
interface Activity {
  readonly from: Micros
  to: Micros
  /** True if it begins with the consequence of a timer, and not with a request or an intervention. */
  readonly followsTimer: boolean
}

/** Playback is back at its normal pace this long before the event that it has fast-forwarded to. */
export const LEAD_IN_MS = 1000
/** An event is worth watching for this long. */
const EVENT_MS = 500

const getActivityCache = memoizeWeak((_timeline: Timeline) => ({
  activities: [] as Activity[],
  /** For each event scanned so far, whether a timer is among its causes. */
  followsTimer: [] as boolean[],
}))

/**
 * Returns the activities simulated so far, in time order: the captioned events, the requests, and the flights of the
 * messages that no timer has caused. Heartbeats and retries are thus no activity.
 */
function getActivities(timeline: Timeline): readonly Activity[] {
  const { trace, plan } = timeline
  const { activities, followsTimer } = getActivityCache(timeline)
  for (let event = trace[followsTimer.length]; event; event = trace[event.id + 1]) {
    const isAfterTimer = event.kind === 'timer' || (event.kind !== 'call' && followsTimer[event.cause] === true)
    followsTimer.push(isAfterTimer)

    const isFlight = event.kind === 'send' && !isAfterTimer
    if (!isFlight && event.kind !== 'call' && !isCaptionWorthy(event)) continue

    const to = event.kind === 'send' ? event.arrivesAt : event.at + EVENT_MS * plan.pace
    const last = activities.at(-1)
    if (last && last.to >= event.at) last.to = Math.max(last.to, to)
    else activities.push({ from: event.at, to, followsTimer: isAfterTimer })
  }
  return activities
}

/** Returns the last activity that has begun at time `at`, and the one after it, if it has been simulated. */
export function findActivitiesAround(timeline: Timeline, at: Micros) {
  const activities = getActivities(timeline)
  const index = partitionPoint(activities, ({ from }) => from <= at)
  return { last: activities[index - 1], next: activities[index] }
}

/** Returns the interval that plays from `from` to `to` in `durationMs`, or at the normal pace if that is faster. */
export const fitInterval = ({ pace }: RunPlan, from: Micros, to: Micros, durationMs: number): FastForwardInterval => ({
  from,
  to,
  factor: Math.max(1, (to - from) / pace / durationMs),
})

/** If not everything fits at the normal pace, the stretches without activity play this many times as fast as the rest. */
const QUIET_SPEEDUP = 6

/** Returns intervals that play from `from` to `to` in at most `durationMs`. They speed up the quiet stretches first. */
export function fitIntervals(
  timeline: Timeline,
  from: Micros,
  to: Micros,
  durationMs: number,
): readonly FastForwardInterval[] {
  const { pace } = timeline.plan
  const busy = getActivities(timeline)
    .filter((activity) => activity.to > from && activity.from < to)
    .map((activity) => ({ from: Math.max(activity.from, from), to: Math.min(activity.to, to) }))
  const busyMs = busy.reduce((sum, activity) => sum + activity.to - activity.from, 0) / pace
  const quietMs = (to - from) / pace - busyMs

  const busyFactor = Math.max(1, (busyMs + quietMs / QUIET_SPEEDUP) / durationMs)
  const quietFactor = Math.max(1, quietMs / Math.max(durationMs - busyMs / busyFactor, 1))
  return [...busy.map((activity) => ({ ...activity, factor: busyFactor })), { from, to, factor: quietFactor }]
}
