import type { EngineEffect, Micros, NodeId } from '../../../core/engine/protocol.ts'
import {
  findCycleThroughEdge,
  getWaitForEdges,
  withGrantedLock,
  withoutTxnLocks,
  withoutWaitingLockRequest,
  withQueuedLockRequest,
  type TxnAttemptName,
  type TxnLockRequest,
  type LockTable,
  type WaitForEdge,
} from './lock-table.ts'

/** One decision of a site, taken from its note. Only the fields that the note's template names are set. */
export interface TxnLockingNote extends TxnLockRequest {
  readonly note: string
  readonly site: NodeId
  readonly at: Micros
  readonly cycle: string
}

export const getTxnLockingNotes = (
  effects: readonly EngineEffect[],
  site: NodeId,
  at: Micros,
): readonly TxnLockingNote[] =>
  effects.flatMap(({ type, params }) =>
    type === 'note' ? [{ ...params.values, note: params.note, site, at } as TxnLockingNote] : [],
  )

/** All sites' locks and queues, rebuilt from the grants, conflicts and releases that happened. */
export type ObservedLockTables = Readonly<Record<NodeId, LockTable>>

function applyFact(table: LockTable, fact: TxnLockingNote): LockTable | undefined {
  switch (fact.note) {
    case 'conflicts':
      return withQueuedLockRequest(table, fact)
    case 'grants':
      return withGrantedLock(table, fact)
    case 'dies':
      return withoutWaitingLockRequest(table, fact.txn)
    case 'releases':
    case 'releasesAll':
      return withoutTxnLocks(table, fact.txn, fact.key)
    // The requests are gone, but the holders still rely on their locks.
    case 'lostState':
      return table.filter(({ isHeld }) => isHeld)
    default:
      return undefined
  }
}

export function updateObservedLockTables(locks: ObservedLockTables, fact: TxnLockingNote): ObservedLockTables {
  const table = applyFact(locks[fact.site] ?? [], fact)
  return table ? { ...locks, [fact.site]: table } : locks
}

export const getGlobalWaitForEdges = (locks: ObservedLockTables): readonly WaitForEdge[] =>
  Object.values(locks).flatMap(getWaitForEdges)

/** Returns the transactions that are in a cycle of the global wait-for graph. */
export function getDeadlockedTxns(locks: ObservedLockTables): readonly TxnAttemptName[] {
  const edges = getGlobalWaitForEdges(locks)
  return edges.flatMap((edge) => (findCycleThroughEdge(edges, edge) ? [edge.from] : []))
}
