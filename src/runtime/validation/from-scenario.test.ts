import { describe, expect, test } from 'vitest'
import { loadScenario } from '../../content/scenario-registry.ts'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { getBatchPredictions } from '../batch/predictions.ts'
import { getOutcomeColumns, runWithSeed } from '../batch/outcome.ts'
import { scenarioCards } from '../../content/scenario-cards.ts'
import { isAsSaid } from './compare.ts'
import { experimentOf } from './from-scenario.ts'
import { playStudy } from './play.ts'

const words = {
  series: (...what: unknown[]) => JSON.stringify(what),
  asItIs: 'as it is',
  axis: '',
  tolerance: '',
}
const ids = [...scenarioCards.values()].filter(({ hasPublished }) => hasPublished).map(({ id }) => id)

async function opened(id: string) {
  const scenario = await loadScenario(id)
  const experiment = experimentOf(scenario, words)
  if (!experiment) throw new Error(`${id} compares itself with nothing`)
  return { scenario, experiment, protocol: await loadProtocol(scenario.protocol) }
}

test('the shelf knows which scenarios compare themselves with a number', async () => {
  expect(ids).toEqual(expect.arrayContaining(['A1', 'A6', 'B1', 'D1', 'F1', 'G2']))
  expect(experimentOf(await loadScenario('E3'), words)).toBeUndefined()
})

describe.each(ids)('%s', (id) => {
  test('gives the numbers that Many runs gives of the same runs', async () => {
    const { scenario, experiment, protocol } = await opened(id)
    const all = [scenario, ...(scenario.variants ?? []).map((variant) => applyVariant(scenario, variant.id))]
    const came = all.flatMap((each) => {
      const expected = each.expect.filter(({ over }) => over?.published)
      const outcomes = expected.length > 0 ? [runWithSeed(each.seed, each, protocol)] : []
      return getBatchPredictions(expected, getOutcomeColumns(protocol), outcomes).map(
        (forecast) => (forecast.actual ?? NaN) * (forecast.statistic === 'share' ? 100 : 1),
      )
    })
    expect(playStudy(experiment, protocol, 1).map(({ ours }) => ours)).toEqual(came)
  })

  test.runIf(process.env['STUDIES'] === 'all')('matches over all of its seeds', { timeout: 600_000 }, async () => {
    const { experiment, protocol } = await opened(id)
    expect(
      playStudy(experiment, protocol)
        .filter((each) => !isAsSaid(each))
        .map(({ ours, published }) => [ours, published]),
    ).toEqual([])
  })
})
