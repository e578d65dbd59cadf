import type { OpSemantics, Protocol } from '../engine/protocol.ts'
import type { OperationRecord } from '../engine/world.ts'

/** What the checks take an operation for; undefined: it has no place in the clients' history. */
export function readerOf(protocol: Protocol): (record: Pick<OperationRecord, 'op'>) => OpSemantics | undefined {
  const kinds = new Map(protocol.operations.map(({ op, semantics: does }) => [op, does]))
  return ({ op }) => kinds.get(op.op)
}

/** A write that the client was told is done. A `cas` that answered `false` changed nothing. */
export function isAcknowledgedWrite(record: OperationRecord, does: OpSemantics | undefined): boolean {
  if (does === undefined || does === 'read' || record.outcome !== 'ok') return false
  return does !== 'cas' || record.value !== false
}

/** It was told so when it had gone on: as in Jepsen’s histories, what had become of the write stays unknown. */
export const isAcknowledgedLate = (record: OperationRecord, does: OpSemantics | undefined): boolean =>
  record.late !== undefined && isAcknowledgedWrite({ ...record, ...record.late }, does)

/** Its answer shows what is there, so that a history can be judged by it. */
export const showsState = (does: OpSemantics | undefined): boolean =>
  does === 'read' || does === 'cas' || does === 'acquire' || does === 'release'

/** Writes to a register replace each other; appended and added ones stand beside each other. */
export const isRegister = (does: OpSemantics): boolean => does === 'write' || does === 'cas'
