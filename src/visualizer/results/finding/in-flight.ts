import type { Finding } from '#engine/simulator/protocol/results.ts'
import { isCaptionWorthy, type TraceEvent } from '#engine/simulator/trace.ts'
import type { Context } from '../context.ts'

/**
 * An outage of a stopped server shows only after the decisions that its messages in flight still cause, such as a last
 * grant. It does not wait beyond the next fault or repair, because it may be over by then.
 */
export function awaitLastMessages(finding: Finding, { run }: Context): Finding {
  const { kind, at, nodes, events = [] } = finding
  if (kind !== 'blocked') return finding

  const stopped = run.serversAt(at).flatMap(({ id, up }) => (up !== 'up' && nodes.includes(id) ? id : []))
  const isFromStopped = (trigger: TraceEvent | undefined) =>
    trigger?.kind === 'deliver' && stopped.includes(trigger.messageId.from)
  const nextActionAt = run.actions.find((action) => action.at > at)?.at ?? run.to
  const last = run.events
    .filter((event) => event.kind === 'note' && at <= event.at && event.at + 1 < nextActionAt)
    .findLast((note) => isCaptionWorthy(note) && isFromStopped(run.eventAt(note.cause)))

  // The decision needs an instant of its own, in which a step can tell it.
  return last ? { ...finding, at: last.at + 1, events: [...events, last.id] } : finding
}
