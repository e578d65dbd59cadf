import { expect, test } from 'vitest'
import { getUserScriptEdits } from '../../../core/engine/user-script-edits.ts'
import { loadLibraryRunForTest } from '../testing/sample-runs.ts'
import { getCounterfactualPairAt } from './run-pair.ts'

test('there is no run with a removed fault whose server is gone too', async () => {
  const authored = await loadLibraryRunForTest('F1')
  const { scenario } = authored.plan
  const smaller = authored.derive({ ...scenario, nodes: 3, network: {}, script: [], stops: [] }, scenario)
  expect(getUserScriptEdits(smaller.plan)).not.toEqual([])
  expect(getCounterfactualPairAt(smaller, smaller.plan.endsAt)).toBeUndefined()
})
