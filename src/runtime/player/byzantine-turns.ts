import { msToMicros, type Micros } from '#core/engine/protocol.ts'
import { isEndlessRun } from '#core/engine/run/extension.ts'
import { getRoundStart } from '#core/engine/protocol/round-schedule.ts'
import type { RunPlan } from '#core/engine/plan.ts'
import type { RunMoment, Timeline } from '#core/engine/timeline.ts'
import type { TraceEvent } from '#core/engine/trace.ts'

/** Returns true if a correct server would send something here, and the script does not say what the traitor sends. */
const isOpenTurn = (event: TraceEvent | undefined, { script }: RunPlan): boolean =>
  event?.kind === 'note' &&
  event.note === 'byzantineTurn' &&
  event.significance !== 'routine' &&
  !script.some((entry) => entry.do === 'send' && entry.node === event.node && msToMicros(entry.atMs) >= event.at)

/** Returns the first time after `from`, and up to `until`, at which the user must choose a Byzantine server's messages. */
export function findNextByzantineTurn(timeline: Timeline, from: RunMoment, until: Micros): Micros | undefined {
  const { plan } = timeline
  if (!plan.script.some((entry) => entry.do === 'byzantine' && entry.strategy === 'manual')) return undefined
  timeline.advanceTo(Math.min(until, plan.endsAt))
  for (let id = timeline.traceCount(from); (timeline.trace[id]?.at ?? Infinity) <= until; id++) {
    const event = timeline.trace[id]
    if (event && event.at > from.at && isOpenTurn(event, plan)) return event.at
  }
  return undefined
}

/** Returns true if the user must choose a Byzantine server's messages at this very moment. */
export const isByzantineTurn = (timeline: Timeline, { at }: RunMoment): boolean =>
  at > 0 && findNextByzantineTurn(timeline, { ...timeline.momentAt(at - 1), at: at - 1 }, at) === at

/** Returns the time between `from` and `until` at which a synchronous sandbox is over and waits for the next attempt. */
export function findSyncSandboxEndTime(plan: RunPlan, from: Micros, until: Micros): Micros | undefined {
  const schedule = isEndlessRun(plan) ? plan.protocol.rounds?.(plan.config) : undefined
  const at = schedule && getRoundStart(schedule, schedule.count + 1.25)
  return at !== undefined && from < at && at <= until ? at : undefined
}
