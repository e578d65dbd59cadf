import type { NodeId } from '../engine/protocol.ts'
import type { OperationRecord } from '../engine/world-snapshot-types.ts'
import { listStoredWriteChanges, type StoredWritesHistory } from './reducers/stored-write-changes.ts'

/** A write that servers discarded. `discardTrace` is the id of the trace event in which the last one did. */
export interface DiscardedWrite {
  readonly record: OperationRecord
  readonly discardTrace: number
}

/**
 * Returns the ids of the discarded writes that were overwritten rather than lost: when they were discarded, some server
 * already had a newer write to the same key. `registers` holds all register writes, by operation id.
 */
export function findSupersededDiscardedWrites(
  writes: readonly DiscardedWrite[],
  changeLog: StoredWritesHistory,
  registers: ReadonlyMap<string, OperationRecord>,
): ReadonlySet<string> {
  const held = new Map<NodeId, Set<string>>()
  const found = new Set<string>()
  const waiting = writes.toSorted((a, b) => b.discardTrace - a.discardTrace)
  const checkUntil = (trace: number): void => {
    for (let next = waiting.at(-1); next && next.discardTrace < trace; next = waiting.at(-1)) {
      waiting.pop()
      const { record } = next
      const isReplaced = [...held.values()].some((ops) =>
        [...ops].some((op) => mayOverwriteWrite(registers.get(op), record)),
      )
      if (isReplaced) found.add(record.op.id)
    }
  }
  for (const { event, removed, added } of listStoredWriteChanges(changeLog)) {
    checkUntil(event.traceId)
    const ops = held.get(event.node) ?? new Set()
    held.set(event.node, ops)
    // A value on disk still supersedes older values while its server is down.
    if (event.type === 'wipe' || event.type === 'restart') ops.clear()
    else if (event.type !== 'crash') for (const op of removed) ops.delete(op)
    // Ignore log entries: each has its own key and overwrites nothing.
    for (const { op, key } of added) if (registers.get(op)?.op.key === key) ops.add(op)
  }
  checkUntil(Infinity)
  return found
}

/** Returns true if `writer` may overwrite `record`: it has the same key, and did not succeed before `record` began. */
export function mayOverwriteWrite(writer: OperationRecord | undefined, record: OperationRecord): boolean {
  if (writer === undefined || writer === record || writer.op.key !== record.op.key) return false
  return writer.outcome !== 'ok' || !precedesInRealTime(writer, record)
}

/** Returns true if the first operation returned before the second was invoked. Trace order breaks ties. */
export function precedesInRealTime(
  { returnedAt = Infinity, returnId = Infinity }: OperationRecord,
  { calledAt, callId }: OperationRecord,
): boolean {
  return returnedAt < calledAt || (returnedAt === calledAt && returnId < callId)
}
