import { expect, test } from 'vitest'
import { loadProtocolById } from '#content/protocol-registry.ts'
import { getArrowLabelLines } from './transition-arrows.ts'
import { buildStatechartModel, omitGuardedTransitions } from './model.ts'
import { layOutStatechart } from './layout.ts'

test('labels an arrow with its event and guard, or with all its events and shared guards', async () => {
  const server = (await loadProtocolById('raft')).roles['server']?.machines[0]
  if (!server) throw new Error('no Raft')
  const { arrows } = layOutStatechart(buildStatechartModel(server), { width: Infinity, height: Infinity })
  const labelOf = (from: string, to: string) => {
    const drawn = arrows.find(({ arrow }) => arrow.from === `raft.${from}` && arrow.to === `raft.${to}`)
    return drawn && getArrowLabelLines(drawn.arrow, { triggers: 'all', maxChars: 100 })
  }
  expect(labelOf('follower', 'preCandidate')).toEqual(['election timeout', '[pre-vote enabled]'])
  expect(labelOf('candidate', 'leader')).toEqual(['[has majority]'])
  expect(labelOf('leader', 'follower')).toEqual(['heartbeat timeout', '[has lost quorum],', '[must step down]'])
})

test('without its extensions, Raft has the three states of Figure 4, with labels on a phone', async () => {
  const raft = await loadProtocolById('raft')
  const chart = buildStatechartModel(raft.roles['server']!.machines[0]!, raft)
  const basic = omitGuardedTransitions(chart, Object.keys(raft.guardKnobs ?? {}))

  const { states, style } = layOutStatechart(basic, { width: 390, height: 280 })
  expect(states.map(({ state }) => state.name)).toEqual(['follower', 'candidate', 'leader'])
  expect(style.triggers).not.toBe('none')
})
