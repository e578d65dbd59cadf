import { expect, test } from 'vitest'
import { loadProtocolById } from '#content/protocol-registry.ts'
import { getArrowLabelLines } from './transition-arrows.ts'
import { buildStatechartModel } from './model.ts'
import { layOutStatechart } from './layout.ts'

test('labels an arrow with its event and guard, or with all its events and shared guards', async () => {
  const server = (await loadProtocolById('raft')).roles['server']?.machines[0]
  if (!server) throw new Error('no Raft')
  const { arrows } = layOutStatechart(buildStatechartModel(server))
  const labelOf = (from: string, to: string) => {
    const drawn = arrows.find(({ arrow }) => arrow.from === `raft.${from}` && arrow.to === `raft.${to}`)
    return drawn && getArrowLabelLines(drawn.arrow, 100)
  }
  expect(labelOf('follower', 'preCandidate')).toEqual(['election timeout', '[pre-vote enabled]'])
  expect(labelOf('candidate', 'leader')).toEqual(['[has majority]'])
  expect(labelOf('leader', 'follower')).toEqual(['heartbeat timeout', '[has lost quorum],', '[must step down]'])
})
