import { loadScenario } from '../../content/scenario-registry.ts'
import { experimentFromScenario } from '../../runtime/validation/from-scenario.ts'
import { validationStudies } from '../../runtime/validation/registry.ts'
import type { Experiment, Study } from '../../runtime/validation/study.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { getOutcomeColumns } from '../../runtime/batch/outcome.ts'
import { scenarioCards } from '../../content/scenario-cards.ts'
import { formatExpectation } from '../batch/format.ts'
import { strings } from './strings.ts'

/** One line of the page: a study, or what a scenario expects. */
export interface Entry {
  readonly id: string
  readonly experiment: Experiment
  readonly study?: Study
}

export const isPublished = ({ study }: Entry): boolean => study !== undefined && !study.isDerived

export const ofStudies: readonly Entry[] = [...validationStudies].map(([id, study]) => ({
  id,
  experiment: study,
  study,
}))

/** Loads only those scenarios that compare themselves with a number. */
export async function ofScenarios(): Promise<readonly Entry[]> {
  const ids = [...scenarioCards.values()].filter(({ hasPublished }) => hasPublished).map(({ id }) => id)
  return (await Promise.all(ids.map(ofScenario))).flat()
}

async function ofScenario(id: string): Promise<readonly Entry[]> {
  const scenario = await loadScenario(id)
  const names = getOutcomeColumns(await loadProtocol(scenario.protocol), scenario)
  const experiment = experimentFromScenario(scenario, {
    series: (expectation, of) => {
      const what = formatExpectation(expectation, of, names)
      return of === 'share' ? strings.shareOfRuns({ what }) : what
    },
    baseCase: strings.asItIs(),
    axis: strings.variant(),
    tolerance: strings.scenarioTolerance(),
  })
  return experiment ? [{ id, experiment }] : []
}
