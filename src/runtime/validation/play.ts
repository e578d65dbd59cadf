import type { Protocol } from '../../core/engine/protocol.ts'
import { getOutcomeColumns, runWithSeed } from '../batch/outcome.ts'
import { applySweepPoint } from '../batch/sweep.ts'
import { compare, type Comparison } from './compare.ts'
import type { Experiment } from './study.ts'
import { unlimitedBudget } from '../../core/engine/budget.ts'

/** Plays so many runs of each point, one after the other. Throws a `ScenarioError` where a point cannot be played. */
export function playStudy(study: Experiment, protocol: Protocol, seeds = study.seeds): readonly Comparison[] {
  const outcomes = study.points.map((point) => {
    const scenario = applySweepPoint(study.scenario, point)
    return Array.from({ length: seeds }, (_, i) =>
      runWithSeed(study.scenario.seed + i, scenario, protocol, unlimitedBudget),
    )
  })
  return compare(study, getOutcomeColumns(protocol, study.scenario), outcomes)
}
