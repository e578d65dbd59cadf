import { msToMicros, type Micros } from '../protocol.ts'
import type { RunPlan } from '../plan.ts'

const MIN_EXTENSION_SECONDS = 5
const MAX_SANDBOX_EXTENSION_SECONDS = 600

/**
 * Returns true for the run of a sandbox. Its `endsAt` is only the end of the timeline so far: the player moves it
 * ahead of the playhead, and no event or verdict depends on it.
 */
export const isEndlessRun = ({ scenario }: Pick<RunPlan, 'scenario'>): boolean => scenario.sandbox !== undefined

/** Returns the new end time when playback passes the end: 25% later, and at least five seconds of playback. */
export const getExtendedRunEnd = ({ endsAt, pace }: Pick<RunPlan, 'endsAt' | 'pace'>): Micros =>
  endsAt + Math.max(Math.ceil(endsAt / 4_000) * 1000, Math.round(MIN_EXTENSION_SECONDS * pace) * 1000)

/** Returns the next end of a sandbox's timeline: 50% later, and at most ten minutes of playback. */
export const getNextEndlessRunEnd = ({ endsAt, pace }: Pick<RunPlan, 'endsAt' | 'pace'>): Micros =>
  endsAt + Math.ceil(Math.min(endsAt / 2_000, MAX_SANDBOX_EXTENSION_SECONDS * pace)) * 1000

/**
 * Returns the earlier end times of a run that the user extended by playing past its end. Returns an empty list if the
 * end time was changed in another way.
 */
export function getEarlierEndTimes({ authored, endsAt, pace }: RunPlan): readonly Micros[] {
  const ends: Micros[] = []
  let end = msToMicros(authored.endMs)
  for (; end < endsAt; end = getExtendedRunEnd({ endsAt: end, pace })) ends.push(end)
  return end === endsAt ? ends : []
}
