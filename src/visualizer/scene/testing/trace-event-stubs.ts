import type { OpOutcome } from '#engine/simulator/protocol.ts'
import type { MessageLossReason, TraceEvent } from '#engine/simulator/trace.ts'
import { TimeBinnedRunStats } from '../charts/time-bins.ts'

// Builders for hand-written traces in tests. Times are in milliseconds.

type EventStub = Readonly<Record<string, unknown>> & { readonly at: number }

const messageId = { from: 'n1', to: 'n2', type: 'append', sentAt: 0, k: 0, copy: 0 }
const received = { node: 'n2', messageId, message: { type: 'append' }, send: 0 }

export function stubClientCallEvent(at: number, op: string): EventStub {
  return { at, kind: 'call', node: 'c1', op: { id: op, op: 'write' }, operator: false }
}
export function stubClientReturnEvent(at: number, op: string, outcome: OpOutcome = 'ok', late = false): EventStub {
  return { at, kind: 'return', node: 'c1', op, outcome, late }
}
export const stubDeliverEvent = (at: number): EventStub => ({ ...received, at, kind: 'deliver' })
export function stubMessageLossEvent(at: number, why: MessageLossReason): EventStub {
  return { ...received, at, kind: 'undelivered', why, progress: 0.5 }
}

export function binStubEventsByTime(endMs: number, events: readonly EventStub[]): TimeBinnedRunStats {
  const bins = new TimeBinnedRunStats(endMs * 1000, 100_000)
  events.forEach((event, id) =>
    bins.addEvent({ step: id, cause: -1, ...event, id, at: event.at * 1000 } as unknown as TraceEvent),
  )
  return bins
}
