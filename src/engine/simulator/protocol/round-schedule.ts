import { msToMicros, type Micros } from '../protocol.ts'
import type { RoundSchedule } from './system-model.ts'

/** Returns the time at which `round` starts, which is also the end of the round before it. Rounds count from 1. */
export const getRoundStart = ({ startsAtMs, roundMs }: RoundSchedule, round: number): Micros =>
  msToMicros(startsAtMs + (round - 1) * roundMs)

/** Returns the round that is in progress at `at`: 0 before the first, and `count + 1` after the last. */
export function getRoundAt(schedule: RoundSchedule, at: Micros): number {
  const elapsed = at - getRoundStart(schedule, 1)
  const round = 1 + Math.floor(elapsed / msToMicros(schedule.roundMs))
  return Math.max(0, Math.min(schedule.count + 1, round))
}
