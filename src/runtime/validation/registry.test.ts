import { describe, expect, test } from 'vitest'
import { createPlan } from '../../core/engine/plan.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { getOutcomeColumns } from '../batch/outcome.ts'
import { applySweepPoint } from '../batch/sweep.ts'
import { isAsSaid } from './compare.ts'
import { playStudy } from './play.ts'
import { studies } from './registry.ts'

/** `STUDIES=all`, as in the soak, plays every run of every study. That takes minutes, so each commit plays one run of each. */
const isFull = process.env['STUDIES'] === 'all'

describe.each([...studies])('%s', (_id, study) => {
  test('its points ascend, can be played, and name series that read what the protocol has', async () => {
    const protocol = await loadProtocol(study.scenario.protocol)
    const { checks, measures } = getOutcomeColumns(protocol)
    const xs = study.points.map(({ x }) => x)
    expect(xs).toEqual([...new Set(xs)].sort((a, b) => a - b))
    for (const point of study.points) createPlan(applySweepPoint(study.scenario, point), protocol)
    const named = new Set(study.points.flatMap(({ published }) => Object.keys(published)))
    expect(named).toEqual(new Set(Object.keys(study.series)))
    for (const series of Object.values(study.series)) {
      const [id, known] = 'check' in series ? [series.check, checks] : [series.measure, measures]
      expect(known.map((each) => each.id)).toContain(id)
    }
  })

  test('a run of its first point gives a number', async () => {
    const first = { ...study, points: study.points.slice(0, 1) }
    const compared = playStudy(first, await loadProtocol(study.scenario.protocol), 1)
    expect(compared.map(({ ours }) => ours)).not.toContain(null)
  })

  test.runIf(isFull || study.seeds === 1)(
    'ours lies within the tolerance, except where it is said to differ',
    { timeout: 3_600_000 },
    async () => {
      const compared = playStudy(study, await loadProtocol(study.scenario.protocol))
      const wrong = compared
        .filter((each) => !isAsSaid(each))
        .map(
          ({ series, point, ours, published }) =>
            `${series.title}, ${point.label}: ${JSON.stringify(ours)} for ${published.value}`,
        )
      expect(wrong).toEqual([])
    },
  )
})
