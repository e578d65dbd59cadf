import type { Moment, Timeline } from '../../core/engine/timeline.ts'
import type { LinkMoment } from '../../runtime/share-link/document.ts'
import { simulateToTime } from '../../runtime/player/session.ts'

/**
 * Converts a moment to the form used in links and files: `steps` counts only within its instant, and is omitted at the
 * instant's end. Simulates to the end of that instant if necessary.
 */
export function toLinkMoment(timeline: Timeline, { at, step }: Moment): LinkMoment {
  const lastStep = simulateToTime(timeline, at).step
  const before = at === 0 ? 0 : timeline.momentAt(at - 1).step
  return { at, ...(step < lastStep && { steps: step - before }) }
}
