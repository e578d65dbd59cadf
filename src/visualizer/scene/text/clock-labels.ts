import { formatClockSpeed, isClockSpeed } from '#engine/lib/clock-speed.ts'
import type { ClockReading } from '#engine/simulator/nodes/clock.ts'
import type { RunPlan } from '#engine/simulator/plan.ts'
import { microsToMs, msToMicros, type Micros } from '#engine/simulator/protocol.ts'
import { getRelevantOffset, usesWallClock } from '#engine/simulator/protocol/clock-use.ts'
import { formatDuration, formatTimeOffset } from './durations.ts'
import { formatTime } from './format.ts'

/** A clock shows only the whole milliseconds that have passed, like the timestamps that are taken from it. */
export const formatClockReading = (wall: Micros, plan: RunPlan): string =>
  formatTime(msToMicros(Math.floor(microsToMs(wall))), plan)

/** Returns `5×`, or an empty string for a correct speed. Where clocks are read, a small drift shows in the offset. */
function formatWrongSpeed({ driftPpm }: ClockReading, plan: RunPlan): string {
  const isShown = usesWallClock(plan) ? isClockSpeed(driftPpm) : driftPpm !== 0
  return isShown ? formatClockSpeed(driftPpm) : ''
}

/** Formats all that is wrong with a clock in the least room: `+10 s`, `5×` or `+10 s, 5×`. Empty if it is correct. */
export function formatClockError(clock: ClockReading, plan: RunPlan): string {
  const offset = getRelevantOffset(plan, clock)
  const parts = [offset === 0 ? '' : formatTimeOffset(offset, plan.protocol), formatWrongSpeed(clock, plan)]
  return parts.filter((part) => part !== '').join(', ')
}

/** Returns a clock's label in the graph. It has the clock's reading if the algorithm reads it: `4.26 s +50 ms`. */
export function describeClock(clock: ClockReading, plan: RunPlan): string {
  const showsAllClocks = plan.scenario.stage?.clocks === true
  const error = formatClockError(clock, plan)
  if (error === '') return showsAllClocks ? 'clock correct' : ''
  if (usesWallClock(plan) && !showsAllClocks) return `${formatClockReading(clock.wall, plan)} ${error}`

  const offset = getRelevantOffset(plan, clock)
  if (offset === 0) return `clock speed ${error}`
  if (formatWrongSpeed(clock, plan) !== '') return `clock ${error}`
  return `clock ${formatDuration(offset, plan.protocol)} ${offset > 0 ? 'ahead' : 'behind'}`
}
