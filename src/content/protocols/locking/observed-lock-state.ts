import type { EngineEffect, Micros, NodeId } from '../../../core/engine/protocol.ts'
import {
  findCycleThroughEdge,
  getWaitForEdges,
  withGrantedLock,
  withoutTxnLocks,
  withoutWaitingLockRequest,
  withQueuedLockRequest,
  type TxnAttemptName,
  type LockRequest,
  type LockTable,
  type TxnEdge,
} from './lock-table.ts'

/** One decision of a site, taken from its note. Only the fields that the note's template names are set. */
export interface LockingSiteDecision extends LockRequest {
  readonly note: string
  readonly site: NodeId
  readonly at: Micros
  readonly cycle: string
}

export const getLockingSiteDecisions = (
  effects: readonly EngineEffect[],
  site: NodeId,
  at: Micros,
): readonly LockingSiteDecision[] =>
  effects.flatMap(({ type, params }) =>
    type === 'note' ? [{ ...params.values, note: params.note, site, at } as LockingSiteDecision] : [],
  )

/** All sites' locks and queues, rebuilt from the grants, conflicts and releases that happened. */
export type ObservedLocks = Readonly<Record<NodeId, LockTable>>

function applyFact(table: LockTable, fact: LockingSiteDecision): LockTable | undefined {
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

export function updateObservedLocks(locks: ObservedLocks, fact: LockingSiteDecision): ObservedLocks {
  const table = applyFact(locks[fact.site] ?? [], fact)
  return table ? { ...locks, [fact.site]: table } : locks
}

export const getGlobalWaitForEdges = (locks: ObservedLocks): readonly TxnEdge[] =>
  Object.values(locks).flatMap(getWaitForEdges)

/** Returns the transactions that are in a cycle of the global wait-for graph. */
export function getDeadlockedTxns(locks: ObservedLocks): readonly TxnAttemptName[] {
  const edges = getGlobalWaitForEdges(locks)
  return edges.flatMap((edge) => (findCycleThroughEdge(edges, edge) ? [edge.from] : []))
}
