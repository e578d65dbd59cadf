import { expect } from 'vitest'
import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'
import { livingOf } from './definitions.ts'
import type { Member } from './definitions.ts'

const storms: Storms = {
  protocol,
  weather: ({ pick: one }) => ({
    nodes: one('nodes', [3, 5, 7]),
    knobs: { periodMs: 100, ackMs: 30, suspicionMs: one('suspicionMs', [200, 500]), deathIsFinal: false },
    network: { delayMs: [1, 10] },
    endMs: 9000,
  }),
}

survives('once the faults are over each member counts all, whoever had been taken for dead', {
  ...storms,
  and({ world }) {
    const members = world.nodes.filter(({ client }) => !client).map(({ state: now }) => now.context as Member)
    expect(members.map((member) => [member.self, livingOf(member).length + 1])).toEqual(
      members.map(({ self }) => [self, members.length]),
    )
  },
  often: { 'members taken for dead': [1, ({ measure }) => measure('buriedAlive')] },
})

breaks(storms, { 'suspect-first': { seed: 1, by: 'heard-before-buried' } })
