// @module-tag slow
import { expect, test } from 'vitest'
import type { Run } from '#engine/run/run.ts'
import { selectedScenarioIds } from '#testing/selection.ts'
import { momentAtMs, runLibraryScenario } from './testing/sample-runs.ts'
import { getOperationTableRows, type OperationTableRow } from './operation-rows.ts'

const formatRow = ({ clientName, request, outcomeText, detail }: OperationTableRow) =>
  `${clientName} ${request}: ${outcomeText}${detail && `, ${detail}`}`
const rowsAt = (run: Run, ms: number) => getOperationTableRows(run, momentAtMs(run, ms)).map(formatRow)

test.each(selectedScenarioIds)('%s shows no raw JSON or node ids', async (id) => {
  const run = await runLibraryScenario(id)
  const ids = run.plan.nodes.filter(({ name, ...node }) => name !== node.id).map((node) => node.id)
  for (const row of rowsAt(run, run.plan.scenario.endMs)) {
    expect(row).not.toMatch(/[[\]{}"]|undefined/)
    expect(row.split(/[^\w-]+/).filter((word) => ids.includes(word))).toEqual([])
  }
})
