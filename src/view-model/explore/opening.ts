import { msToMicros } from '#core/engine/protocol.ts'
import type { Problem } from '#runtime/explore/cases/problem.ts'
import { Run } from '#runtime/run.ts'
import { getEventCaption, getRecentNarratedEvents } from '#view-model/narration/caption.ts'

const MAX_EVENTS = 3

/** Says what happens last before the executions of a case begin. Returns undefined if they begin at the start. */
export function describeOpening({ scenario, protocol, fromMs }: Problem): string | undefined {
  if (fromMs === undefined) return undefined

  const run = Run.create(scenario, protocol)
  const at = msToMicros(fromMs)
  run.timeline.advanceTo(at)

  const events = getRecentNarratedEvents(run, run.timeline.momentAt(at), MAX_EVENTS).toReversed()
  const sentences = events.map((event) => getEventCaption(event, run).text)
  return sentences.length > 0 ? `Before these steps: ${sentences.join(' ')}` : undefined
}
