import type { OpOutcome } from '../../../../core/engine/protocol.ts'
import type { MessageLossReason, TraceEvent } from '../../../../core/engine/trace.ts'
import { TimeBinnedRunStats } from '../time-bins.ts'

// Builders for hand-written traces in tests. Times are in milliseconds.

type EventStub = Readonly<Record<string, unknown>> & { readonly at: number }

const messageId = { from: 'n1', to: 'n2', type: 'append', sentAt: 0, k: 0, copy: 0 }
const message = { type: 'append' }

export const stubCallEvent = (atMs: number, op: string): EventStub => ({
  at: atMs,
  kind: 'call',
  node: 'c1',
  op: { id: op, op: 'write' },
  operator: false,
})
export const stubReturnEvent = (atMs: number, op: string, outcome: OpOutcome = 'ok', late = false): EventStub => ({
  at: atMs,
  kind: 'return',
  node: 'c1',
  op,
  outcome,
  late,
})
export const stubDeliverEvent = (atMs: number): EventStub => ({
  at: atMs,
  kind: 'deliver',
  node: 'n2',
  birth: messageId,
  message,
  send: 0,
})
export const stubMessageLossEvent = (atMs: number, why: MessageLossReason): EventStub => ({
  at: atMs,
  kind: 'gone',
  node: 'n2',
  birth: messageId,
  message,
  send: 0,
  why,
  progress: 0.5,
})

export function binStubEventsByTime(endMs: number, events: readonly EventStub[]): TimeBinnedRunStats {
  const bins = new TimeBinnedRunStats(endMs * 1000, 100_000)
  events.forEach((event, id) =>
    bins.addEvent({ step: id, cause: -1, ...event, id, at: event.at * 1000 } as unknown as TraceEvent),
  )
  return bins
}
