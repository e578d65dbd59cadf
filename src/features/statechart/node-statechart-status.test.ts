import { expect, test } from 'vitest'
import { openPresetScenario } from '../../ui/state/workspace.ts'
import { buildStatechartModel, getReachableStatechart } from '../../view-model/scene/statechart/statechart-model.ts'
import { getStatechartStatus } from './node-statechart-status.ts'

test.each([
  ['ricart-agrawala', ['starting', 'ricartAgrawala']],
  ['bully', ['booting', 'bully']],
  ['isis', ['starting', 'isis']],
])('the statechart of %s has only that algorithm’s states, also after a crash', async (slug, expected) => {
  const { player } = await openPresetScenario(slug)
  const getTopStates = () => {
    const { protocol } = player.run().plan
    const { role = '', algorithmState = '' } = getStatechartStatus(player, 'n1') ?? {}
    const chart = getReachableStatechart(buildStatechartModel(protocol.roles[role]!.machine, protocol), algorithmState)
    return chart.states.flatMap(({ id, parent }) => (parent === null ? id.split('.').slice(1) : []))
  }
  player.pause()
  player.seek(1000)
  expect(getTopStates()).toEqual(expected)
  player.intervene({ do: 'crash', node: 'n1' })
  player.seek(2000)
  expect(getStatechartStatus(player, 'n1')?.up).toBe('down')
  expect(getTopStates()).toEqual(expected)
})
