import { loadScenario } from '../../content/scenario-registry.ts'
import { toValidationExperiment } from '../../runtime/validation/experiment-from-scenario.ts'
import { validationStudies } from '../../runtime/validation/registry.ts'
import type { ValidationExperiment, PaperReproductionStudy } from '../../runtime/validation/study-types.ts'
import { loadProtocolById } from '../../content/protocol-registry.ts'
import { getBatchChecksAndMetrics } from '../../runtime/batch/run-outcome.ts'
import { scenarioCards } from '../../content/scenario-cards.ts'
import { formatBatchExpectationLabel } from '../batch/format-batch-stats.ts'

/** A row of the validation page: an experiment that compares the simulator with a known result. */
export interface ValidationPageEntry {
  readonly id: string
  readonly experiment: ValidationExperiment
  readonly study?: PaperReproductionStudy
}

export const isPublishedStudy = ({ study }: ValidationPageEntry): boolean => study !== undefined && !study.isDerived

export const validationStudyEntries: readonly ValidationPageEntry[] = [...validationStudies].map(([id, study]) => ({
  id,
  experiment: study,
  study,
}))

/** Loads an entry for each built-in scenario that compares its results with a published value. */
export async function loadScenarioValidationEntries(): Promise<readonly ValidationPageEntry[]> {
  const ids = [...scenarioCards.values()].filter(({ hasPublished }) => hasPublished).map(({ id }) => id)
  return (await Promise.all(ids.map(loadEntry))).flat()
}

async function loadEntry(id: string): Promise<readonly ValidationPageEntry[]> {
  const scenario = await loadScenario(id)
  const columns = getBatchChecksAndMetrics(await loadProtocolById(scenario.protocol), scenario)
  const experiment = toValidationExperiment(scenario, {
    series: (expectation, statistic) => {
      const what = formatBatchExpectationLabel(expectation, statistic, columns)
      return statistic === 'share' ? `${what} (fraction of all runs)` : what
    },
    baseCase: 'Original',
    axis: 'Variant',
    tolerance: 'The range in which the scenario expects the result to fall for this number of runs.',
  })
  return experiment ? [{ id, experiment }] : []
}
