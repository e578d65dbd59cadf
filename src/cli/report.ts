import type { Verdict } from '../core/checkers/verdict.ts'
import { microsToMs, type Protocol } from '../core/engine/protocol.ts'
import type { OperationRecord, World } from '../core/engine/world.ts'
import type { FinishedRun, VariantCost } from '../runtime/verdicts.ts'

/** What `sim --json` prints of one run. Its shape is a contract: other programs read it. */
export function reportOf(run: FinishedRun, variant: string | undefined, price: VariantCost | undefined) {
  const { plan, world } = run
  return {
    scenario: plan.scenario.id,
    protocol: plan.protocol.id,
    seed: plan.seed,
    variant: variant ?? null,
    endMs: microsToMs(plan.endsAt),
    events: run.events,
    checksum: run.checksum,
    nodes: nodesOf(world, plan.protocol),
    operations: countsOf(world.operations),
    verdicts: run.verdicts.map(verdictOf),
    measures: run.measures,
    ...(price && { price }),
  }
}
export type Report = ReturnType<typeof reportOf>

const nodesOf = ({ nodes }: World, protocol: Protocol) =>
  Object.fromEntries(
    nodes.map(({ state: now }) => {
      const { epoch } = protocol.view(now)
      const { up, role, leaf } = now
      const data = protocol.replica(now)
      return [now.id, { up, role, state: leaf.path, ...(epoch !== undefined && { epoch }), data }]
    }),
  )

function countsOf(operations: readonly OperationRecord[]) {
  const counts = { ok: 0, failed: 0, unknown: 0, open: 0 }
  for (const { outcome } of operations) counts[outcome]++
  return counts
}

const verdictOf = ({ check, holds, at, why, evidence }: Verdict) => ({
  check,
  holds,
  ...(at !== undefined && { atMs: microsToMs(at) }),
  why,
  evidence,
})
