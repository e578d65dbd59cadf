import type { Micros } from '../../core/engine/protocol.ts'
import type { TraceEvent, TraceEventOf } from '../../core/engine/trace.ts'

/** The trace event for a message that was not delivered. */
export type UndeliveredEvent = TraceEventOf<'gone'>

/** Limit on how far back the trace is scanned. Enough for a busy cluster. */
const MAX_SCANNED_EVENTS = 3000

/** Returns the undelivered messages at or after `since` among the first `count` events, newest first. */
export function getUndeliveredEvents(
  trace: readonly TraceEvent[],
  count: number,
  since: Micros,
): readonly UndeliveredEvent[] {
  const undelivered: UndeliveredEvent[] = []
  for (let i = count - 1; i >= 0 && i >= count - MAX_SCANNED_EVENTS; i--) {
    const event = trace[i]
    if (!event || event.at < since) break
    if (event.kind === 'gone') undelivered.push(event)
  }
  return undelivered
}
