import { expect } from 'vitest'
import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'
import { getLivePeers } from './definitions.ts'
import type { SwimMember } from './definitions.ts'

const options: Storms = {
  protocol,
  weather: ({ pick }) => ({
    nodes: pick('nodes', [3, 5, 7]),
    knobs: { periodMs: 100, ackMs: 30, suspicionMs: pick('suspicionMs', [200, 500]), deathIsFinal: false },
    network: { delayMs: [1, 10] },
    endMs: 9000,
  }),
}

survives('every membership list is complete again after the faults end', {
  ...options,
  and({ world }) {
    const members = world.nodes.filter(({ client }) => !client).map(({ state }) => state.context as SwimMember)
    expect(members.map((member) => [member.self, getLivePeers(member).length + 1])).toEqual(
      members.map(({ self }) => [self, members.length]),
    )
  },
  often: { 'members taken for dead': [1, ({ measure: getMetric }) => getMetric('buriedAlive')] },
})

breaks(options, { 'suspect-first': { seed: 1, by: 'heard-before-buried' } })
