import type { Plan } from '../../../../core/engine/plan.ts'
import type { Micros, NodeState, Op } from '../../../../core/engine/protocol.ts'

/** The part of a `Witness` that is needed here. */
interface RecoveredRun {
  readonly plan: Plan
  heldAt(at: Micros): ReadonlyMap<string, string>
  keepersAt(at: Micros): readonly NodeState[]
  servedBy(node: NodeState): { has(op: string): boolean }
  isUnderWay(op: string, at: Micros): boolean
}

/** At the end of the recovered run, the write is gone, or one of several remaining clusters lacks it. */
export function isThreatenedIn(recovered: RecoveredRun, { id, key }: Op): boolean {
  const { endsAt, protocol } = recovered.plan
  const held = recovered.heldAt(endsAt).get(id)
  if (held === 'gone' || held === 'replaced') return held === 'gone' && !recovered.isUnderWay(id, endsAt)
  const servers = recovered.keepersAt(endsAt).filter((node) => protocol.isReplica?.(node, key))
  const clusters = new Set(servers.flatMap((node) => protocol.clusterOf?.(node) ?? []))
  const hasIt = (cluster: string) =>
    servers.some((node) => protocol.clusterOf?.(node) === cluster && recovered.servedBy(node).has(id))
  return clusters.size > 1 && ![...clusters].every(hasIt)
}
