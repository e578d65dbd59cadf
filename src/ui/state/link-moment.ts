import type { Moment, Timeline } from '../../core/engine/timeline.ts'
import type { LinkMoment } from '../../runtime/share-link/document.ts'
import { simulateToTime } from '../../runtime/player/session.ts'

/**
 * A moment as links and files have it: its steps count within that instant alone, and are left out where it is over. Plays the instant
 * to its end, which nobody need have seen.
 */
export function toLinkMoment(timeline: Timeline, { at, step }: Moment): LinkMoment {
  const over = simulateToTime(timeline, at).step
  const before = at === 0 ? 0 : timeline.momentAt(at - 1).step
  return { at, ...(step < over && { steps: step - before }) }
}
