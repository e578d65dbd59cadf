import { expect, test } from 'vitest'
import { createCounterTestRun, testCrashIntervention as crash } from '#engine/run/testing/counter-run.ts'
import { getUserScriptEdits, scenariosProduceSameRun, subtractInterventions } from './user-edits.ts'

/** A link does not keep the order of an entry's fields. */
const reordered = { node: 'n1', do: 'crash', atMs: 300 } as const

test('an entry whose fields are in another order is no edit', () => {
  const run = createCounterTestRun({ script: [crash] })
  const { plan } = run.edit([reordered])

  expect(subtractInterventions([reordered, reordered], [crash])).toEqual([reordered])
  expect(getUserScriptEdits(plan)).toEqual([])
  expect(scenariosProduceSameRun(plan.scenario, run.plan.scenario)).toBe(true)
})

test('a moved entry is recognized whatever the order of its fields', () => {
  const { plan } = createCounterTestRun({ script: [crash] }).edit([{ ...reordered, atMs: 400 }])
  expect(getUserScriptEdits(plan)).toMatchObject([{ intervention: { atMs: 400 }, replaced: [crash] }])
})
