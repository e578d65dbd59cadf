import { sum, type OperationRecord } from '#kit'

/** Returns true if a counter was read below the increments that were acknowledged before, minus all decrements. */
export function isStaleCount(read: OperationRecord, operations: readonly OperationRecord[]): boolean {
  if (read.op.op !== 'count' || read.outcome !== 'ok') return false

  const changes = operations.map(({ op, outcome, returnedAt = Infinity }) => {
    if (op.key !== read.op.key) return 0
    if (op.op === 'decrement') return -Number(op.value)
    return op.op === 'increment' && outcome === 'ok' && returnedAt < read.calledAt ? Number(op.value) : 0
  })
  return Number(read.value) < sum(changes)
}
