import type { PseudocodeHandledEvent } from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type { MvccIsolationLevel, MvccDatabaseState, MvccInputEvent } from './definitions.ts'
import { getFirstTxnStepIndex, getTxnSteps, type TxnStep } from './rules/txn-steps.ts'

export type MvccHandledEvent = PseudocodeHandledEvent<MvccDatabaseState, MvccInputEvent>

export interface ExecutedTxnStatement {
  readonly txn: number
  readonly level: MvccIsolationLevel
  /** True for a write or a read for update. */
  readonly isLocking: boolean
  /** The rows that the statement read or wrote, such as `x = 1, y = 2`. */
  readonly rows: string
  readonly key: string | undefined
}

export const getTxnIsolationLevel = (step: MvccHandledEvent, number: number): MvccIsolationLevel =>
  step.before.txns.find((txn) => txn.number === number)?.level ??
  (getNotesEmittedInStep(step, 'begins')[0]?.['level'] as MvccIsolationLevel)

/** Returns the statements that a transaction has yet to complete, as far as the database has received them. */
function getRemainingStatements({ before, event }: MvccHandledEvent, number: number): readonly TxnStep[] {
  const txn = before.txns.find((other) => other.number === number)
  if (txn?.whole) return getTxnSteps(txn.whole.op).slice(txn.whole.stepIndex)
  if (txn?.waiting) return [txn.waiting.statement]
  if (event.type !== 'statement') return []
  const { whole } = event.message
  return whole ? getTxnSteps(whole).slice(getFirstTxnStepIndex(whole) + 1) : [event.message]
}

/**
 * Lists the reads and writes that the database completed in one step. There can be several: a one-shot transaction runs
 * many statements, and the end of a transaction resumes those that waited for its locks.
 */
export function getExecutedTxnStatements(step: MvccHandledEvent): readonly ExecutedTxnStatement[] {
  const notes = getNotesEmittedInStep(step, 'looks', 'writes', 'skips')
  const positions = new Map<number, number>()
  return notes.flatMap(({ note, txn: number, rows }, i) => {
    const txn = Number(number)
    const position = positions.get(txn) ?? 0
    const statement = getRemainingStatements(step, txn)[position]
    // An increment emits two notes: one for its read, then one for its write.
    const next = notes[i + 1]
    if (note === 'looks' && statement?.do === 'write' && next?.['note'] === 'writes' && next['txn'] === txn) return []
    positions.set(txn, position + 1)
    if (note === 'skips' || !statement) return []
    const isLocking = statement.do === 'write' || statement.value === 'for update'
    return [{ txn, level: getTxnIsolationLevel(step, txn), isLocking, rows: String(rows), key: statement.key }]
  })
}
