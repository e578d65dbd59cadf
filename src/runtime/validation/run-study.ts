import type { Protocol } from '../../core/engine/protocol.ts'
import { getOutcomeColumns, runWithSeed } from '../batch/outcome.ts'
import { applySweepPoint } from '../batch/sweep.ts'
import { compareWithPublished, type StudyComparison } from './compare.ts'
import type { Experiment } from './study.ts'
import { unlimitedBudget } from '../../core/engine/budget.ts'

/** Runs each point with `seeds` seeds and compares the results. Throws `ScenarioError` if a point is invalid. */
export function runStudy(study: Experiment, protocol: Protocol, seeds = study.seeds): readonly StudyComparison[] {
  const outcomes = study.points.map((point) => {
    const scenario = applySweepPoint(study.scenario, point)
    return Array.from({ length: seeds }, (_, i) =>
      runWithSeed(study.scenario.seed + i, scenario, protocol, unlimitedBudget),
    )
  })
  return compareWithPublished(study, getOutcomeColumns(protocol, study.scenario), outcomes)
}
