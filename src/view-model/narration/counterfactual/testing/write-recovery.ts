import type { Plan } from '../../../../core/engine/plan.ts'
import type { Micros, NodeState, Op } from '../../../../core/engine/protocol.ts'

/** The subset of `RunOracle` that this module needs. */
interface RecoveredRun {
  readonly plan: Plan
  copyStatusesAt(at: Micros): ReadonlyMap<string, string>
  replicasAt(at: Micros): readonly NodeState[]
  opsStoredOn(node: NodeState): { has(op: string): boolean }
  isInFlight(op: string, at: Micros): boolean
}

/** Returns true if the write is gone after recovery, or is missing from one of several remaining clusters. */
export function isWriteMissingAfterRecovery(recovered: RecoveredRun, { id, key }: Op): boolean {
  const { endsAt, protocol } = recovered.plan
  const status = recovered.copyStatusesAt(endsAt).get(id)
  if (status === 'gone' || status === 'replaced') return status === 'gone' && !recovered.isInFlight(id, endsAt)
  const servers = recovered.replicasAt(endsAt).filter((node) => protocol.isReplica?.(node, key))
  const clusters = new Set(servers.flatMap((node) => protocol.clusterOf?.(node) ?? []))
  const hasWrite = (cluster: string) =>
    servers.some((node) => protocol.clusterOf?.(node) === cluster && recovered.opsStoredOn(node).has(id))
  return clusters.size > 1 && ![...clusters].every(hasWrite)
}
