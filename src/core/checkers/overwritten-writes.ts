import type { NodeId } from '../engine/protocol.ts'
import type { OperationRecord } from '../engine/world.ts'
import { changesIn } from './reducers/discards.ts'
import type { Discards } from './reducers/discards.ts'

/** A write to a register, and the place in the trace at which the last server had let go of it. */
export interface Gone {
  readonly record: OperationRecord
  readonly by: number
}

/**
 * Of these writes the ones that a later write has replaced: it was there when they went. One that came only afterwards has replaced
 * nothing, so that a loss stays one. `registers`: all writes to registers by their operation's id.
 */
export function replacedAmong(
  writes: readonly Gone[],
  discards: Discards,
  registers: ReadonlyMap<string, OperationRecord>,
): ReadonlySet<string> {
  const held = new Map<NodeId, Set<string>>()
  const found = new Set<string>()
  const waiting = writes.toSorted((a, b) => b.by - a.by)
  const judgeUntil = (trace: number): void => {
    for (let next = waiting.at(-1); next && next.by < trace; next = waiting.at(-1)) {
      waiting.pop()
      const { record } = next
      const isReplaced = [...held.values()].some((ops) => [...ops].some((op) => supersedes(registers.get(op), record)))
      if (isReplaced) found.add(record.op.id)
    }
  }
  for (const { event, gone, fresh } of changesIn(discards)) {
    judgeUntil(event.traceId)
    const ops = held.get(event.node) ?? new Set()
    held.set(event.node, ops)
    // What is on a disk has taken the place of what was there before, also while its server is down.
    if (event.type === 'wipe' || event.type === 'restart') ops.clear()
    else if (event.type !== 'crash') for (const op of gone) ops.delete(op)
    // In a log each write has a place of its own.
    for (const { op, key } of fresh) if (registers.get(op)?.op.key === key) ops.add(op)
  }
  judgeUntil(Infinity)
  return found
}

/** A register's value takes the place of `record`'s unless its own write had returned before that one was called. */
export function supersedes(writer: OperationRecord | undefined, record: OperationRecord): boolean {
  if (writer === undefined || writer === record || writer.op.key !== record.op.key) return false
  return writer.outcome !== 'ok' || !wasOverBefore(writer, record)
}

/** A client may ask again in the very microsecond of its last answer: then the trace tells. */
export function wasOverBefore(
  { returnedAt = Infinity, returnId: ret = Infinity }: OperationRecord,
  { calledAt, callId: call }: OperationRecord,
): boolean {
  return returnedAt < calledAt || (returnedAt === calledAt && ret < call)
}
