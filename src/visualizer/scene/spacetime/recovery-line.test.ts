import { expect, test } from 'vitest'
import { loadProtocolFor } from '#protocols/catalog/protocol-registry.ts'
import { loadScenario } from '#protocols/catalog/scenario-registry.ts'
import { buildTestDiagram, buildTestTimeline } from '../testing/diagram-fixtures.ts'
import { getNamedEvents } from './named-events.ts'
import { findRecoveryLine } from './recovery-line.ts'

test('the recovery line is where a crash of P1 makes the processes roll back to', async () => {
  const sandbox = await loadScenario('checkpointing')
  const knobs = { ...sandbox.knobs, diagram: 'a * b * c; * d e *; f g *; d>b c>e d>g' }
  const scenario = { ...sandbox, knobs, script: [] }
  const protocol = await loadProtocolFor(scenario)
  const line = findRecoveryLine(buildTestDiagram(buildTestTimeline(scenario, protocol)))
  const script = (['crash', 'restart'] as const).map((fault) => ({ atMs: 1000, do: fault, node: 'n1' }))
  const { rollbacks } = getNamedEvents(buildTestDiagram(buildTestTimeline({ ...scenario, script }, protocol)))
  expect(new Map(rollbacks.map(({ node, to }) => [node, to]))).toEqual(
    new Map([...line].map(([node, checkpoint]) => [node, checkpoint?.at ?? 0])),
  )
})
