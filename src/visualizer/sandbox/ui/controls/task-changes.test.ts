import { expect, test } from 'vitest'
import { loadAlgorithmSandbox } from '#protocols/catalog/sandbox-registry.ts'
import { describeReset, getShownSetup } from './task-changes.ts'
import { openPlayer } from './testing/task-player.ts'

test('a limit says which changes of the user it will reset, but not those that it needs', async () => {
  const sandbox = await loadAlgorithmSandbox('quorums')
  const player = await openPlayer('quorums')
  const origin = player.run().plan.scenario
  const describe = (knobs = {}) => describeReset(sandbox, { text: '', steps: [], knobs }, origin, getShownSetup(player))
  expect(describe({ readQuorum: 1 })).toBe('')

  player.editSetup({ ...origin, knobs: { ...origin.knobs, readQuorum: 1, writeQuorum: 2 } })
  expect(describe()).toBe('Set up and Show me will reset “R” and “W”.')
  expect(describe({ readQuorum: 1, writeQuorum: 1 })).toBe('Set up and Show me will reset “W”.')

  player.editSetup({ ...origin, network: { delayMs: [1, 2] } })
  expect(describe()).toBe('Set up and Show me will reset the network.')
})
