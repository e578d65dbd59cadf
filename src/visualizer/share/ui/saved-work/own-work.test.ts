import { expect, test } from 'vitest'
import { openPresetScenario } from '#visualizer/player/ui/state/workspace.ts'
import { hasOwnWork } from './own-work.ts'

test('a fork is work, but one fault or the introduction is not', async () => {
  const workspace = await openPresetScenario('F1')
  const { player } = workspace
  player.intervene({ do: 'crash', node: 'n1' })
  expect(hasOwnWork(workspace)).toBe(false)
  expect(hasOwnWork({ ...workspace, isPreset: false })).toBe(true)

  player.seek(500_000)
  player.seek(100_000)
  player.intervene({ do: 'crash', node: 'n2' })
  expect(hasOwnWork(workspace)).toBe(true)
  expect(hasOwnWork({ ...workspace, isWelcome: true })).toBe(false)
})

test('attempts at a goal are work only once the user names one', async () => {
  const workspace = await openPresetScenario('E3')
  const { player } = workspace
  player.addRun(player.run(), { kind: 'attempt' })
  player.seek(500_000)
  player.seek(100_000)
  player.intervene({ do: 'crash', node: 'n1' })
  expect(hasOwnWork(workspace)).toBe(false)

  player.rename(player.getState().shown, 'Early crash')
  expect(hasOwnWork(workspace)).toBe(true)
})
