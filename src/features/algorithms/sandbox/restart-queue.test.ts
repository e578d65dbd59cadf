import { expect, test } from 'vitest'
import { openPresetScenario, type Workspace } from '#ui/state/workspace.ts'
import { queueRestart } from './restart-queue.ts'

test('a restart gets the workspace of the one in progress, but not of one that has ended', async () => {
  const [old, reset] = await Promise.all([openPresetScenario('quorums'), openPresetScenario('quorums')])
  const isReset: boolean[] = []
  const record = (current: Workspace) => {
    isReset.push(current === reset)
    return Promise.resolve(current)
  }

  void queueRestart(old, () => Promise.resolve(reset))
  await queueRestart(old, record)
  await queueRestart(old, record)
  expect(isReset).toEqual([true, false])
})
