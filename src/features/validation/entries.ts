import { loadScenario } from '../../content/scenario-registry.ts'
import { experimentFromScenario } from '../../runtime/validation/from-scenario.ts'
import { validationStudies } from '../../runtime/validation/registry.ts'
import type { Experiment, Study } from '../../runtime/validation/study.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { getOutcomeColumns } from '../../runtime/batch/outcome.ts'
import { scenarioCards } from '../../content/scenario-cards.ts'
import { formatExpectation } from '../batch/format.ts'
import { strings } from './strings.ts'

/** A row of the validation page: a study, or the expectations of a library scenario. */
export interface ValidationEntry {
  readonly id: string
  readonly experiment: Experiment
  readonly study?: Study
}

export const isPublishedStudy = ({ study }: ValidationEntry): boolean => study !== undefined && !study.isDerived

export const studyEntries: readonly ValidationEntry[] = [...validationStudies].map(([id, study]) => ({
  id,
  experiment: study,
  study,
}))

/** Loads an entry for each library scenario that compares its results with a published value. */
export async function loadScenarioEntries(): Promise<readonly ValidationEntry[]> {
  const ids = [...scenarioCards.values()].filter(({ hasPublished }) => hasPublished).map(({ id }) => id)
  return (await Promise.all(ids.map(loadEntry))).flat()
}

async function loadEntry(id: string): Promise<readonly ValidationEntry[]> {
  const scenario = await loadScenario(id)
  const columns = getOutcomeColumns(await loadProtocol(scenario.protocol), scenario)
  const experiment = experimentFromScenario(scenario, {
    series: (expectation, statistic) => {
      const what = formatExpectation(expectation, statistic, columns)
      return statistic === 'share' ? strings.fractionOfRuns({ what }) : what
    },
    baseCase: strings.baseCase(),
    axis: strings.variant(),
    tolerance: strings.scenarioTolerance(),
  })
  return experiment ? [{ id, experiment }] : []
}
