import { expect, test } from 'vitest'
import type { Scenario } from '../../core/engine/scenario.ts'
import { protocol } from '../protocols/service-calls/protocol.ts'
import { faceOf } from '../../view-model/scene/node-face.ts'
import { beatAt } from '../../runtime/player/pace.ts'
import { Run } from '../../runtime/run.ts'
import { scenario as k1 } from './k1-load-balancing.ts'
import { scenario as k2 } from './k2-session-state.ts'

function played(scenario: Scenario): Run {
  const run = Run.create(scenario, protocol)
  run.timeline.advanceTo(run.plan.endsAt)
  return run
}

test('K2: a sentence about Ana’s basket stands there for as long as it is so', () => {
  const { plan, timeline } = played(k2)
  const looks = timeline
    .worldAt(timeline.frontier)
    .operations.filter(({ client, op }) => client === 'c1' && op.op === 'look')
  const otherwise = looks.flatMap(({ returnedAt = 0, value }) => {
    const say = beatAt(plan, returnedAt)?.say ?? ''
    const told = /empty|gone/.test(say) ? 'empty' : /there is|back/.test(say) ? 'tea' : value
    return told === value ? [] : [`${say} But she is shown: ${String(value)}`]
  })
  expect(otherwise).toEqual([])
})

test('K1: S1, S2 and S3 have little to do: each is at work for less than a fifth of the time', () => {
  const { timeline, plan } = played(k1)
  const times = Array.from({ length: 2000 }, (_, i) => 2_570_000 + 4000 * i)
  const worlds = times.map((at) => timeline.worldAt(timeline.momentAt(at)))
  for (const id of ['s1', 's2', 's3']) {
    const busy = worlds.filter(({ nodes }) =>
      nodes.some(({ state: now }) => now.id === id && faceOf(plan.protocol, now).label !== 'idle'),
    )
    expect(busy.length).toBeGreaterThan(0)
    expect(busy.length / worlds.length).toBeLessThan(0.2)
  }
})
