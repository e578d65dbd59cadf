import { untrustedInputLimits } from '../../core/engine/input-limits.ts'
import type { Scenario } from '../../core/engine/scenario-schema.ts'
import type { PublishedValueComparison } from '../../runtime/validation/compare-with-published.ts'
import type { ValidationExperiment, StudySweepPoint } from '../../runtime/validation/study-types.ts'
import { loadProtocolById } from '../../content/protocol-registry.ts'
import { findRunAtPercentile } from '../../runtime/batch/metric-sample.ts'
import { applySweepPoint } from '../../runtime/batch/apply-sweep-point.ts'
import { createPlayer } from '../../runtime/player/player.ts'
import { formatNumber } from '../../view-model/narration/format-metrics.ts'
import { createTimeSlicedRun, simulateRunWithProgress } from '../../ui/state/time-slicing.ts'
import type { WorkspaceOpener } from '../../ui/state/workspace.ts'

const countNodes = (nodes: Scenario['clients'] = 0): number => (typeof nodes === 'number' ? nodes : nodes.length)

export function canStudyPointFitOnStage({ scenario }: ValidationExperiment, point: StudySweepPoint): boolean {
  const { nodes, clients } = applySweepPoint(scenario, point)
  return countNodes(nodes) + countNodes(clients) <= untrustedInputLimits.nodes
}

/** Opens the median run of a study's data point, or its first seed if nothing has been run yet. */
export async function openStudyPointRun(
  opener: WorkspaceOpener,
  { scenario }: ValidationExperiment,
  { point, sample }: PublishedValueComparison,
): Promise<void> {
  const runs = sample.entries.length
  const seed = findRunAtPercentile(sample, 50)?.seed ?? scenario.seed
  const base = applySweepPoint(scenario, point)
  const title = `${base.title} (${point.label})`
  const origin = { ...base, title, seed }
  const text =
    runs > 1
      ? `This is the median of ${formatNumber(runs)} runs (seed ${seed}).`
      : `This is one run of the experiment (seed ${seed}).`
  const notice = { text, actions: [{ label: 'Back to Validation', onClick: () => history.back() }] }
  await opener.workspace(async () => {
    const protocol = await loadProtocolById(origin.protocol)
    const run = createTimeSlicedRun(origin, protocol)
    await simulateRunWithProgress(run)
    return {
      origin,
      isPreset: false,
      protocol,
      player: createPlayer({ run, variant: undefined, at: 0 }),
      notice,
    }
  })
}
