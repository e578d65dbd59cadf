import { expect, test } from 'vitest'
import { loadProtocolFor } from '#content/protocol-registry.ts'
import { loadScenario } from '#content/scenario-registry.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { buildTestDiagram, buildTestTimeline } from '../testing/diagram-fixtures.ts'
import { SpaceTimeDiagramModel } from './diagram-model.ts'

async function simulate(id: string, patch: Partial<Scenario> = {}) {
  const scenario = await loadScenario(id)
  return buildTestTimeline({ ...scenario, ...patch }, await loadProtocolFor(scenario))
}

const getHeadings = ({ columns }: SpaceTimeDiagramModel) =>
  columns.columns.map(({ headings, silence }) => (silence ? '…' : headings.map(({ type }) => type).join('+')))

test('a PBFT request has the five columns of the paper', async () => {
  const headings = getHeadings(buildTestDiagram(await simulate('pbft')))
  expect(headings.slice(0, 5)).toEqual(['request', 'prePrepare', 'prepare', 'commit', 'reply'])
})

test('retries to a crashed coordinator are left out, while the participants stay in doubt', async () => {
  const workload = (await loadScenario('two-phase-commit')).workload?.slice(0, 1) ?? []
  const script = [{ atMs: 280, do: 'crash', node: 'n1' }] as const
  const diagram = buildTestDiagram(await simulate('two-phase-commit', { workload, script }))
  expect(getHeadings(diagram).filter((heading) => heading.includes('inquiry')).length).toBeLessThanOrEqual(2)
  expect(diagram.columns.hasHidden).toBe(true)
  expect(diagram.bars.all.map(({ node, end }) => `${node} ${end?.at}`).toSorted()).toEqual([
    'n2 undefined',
    'n3 undefined',
  ])
})
