import { expect, test } from 'vitest'
import { loadScenario } from '../../content/scenario-registry.ts'
import type { Intervention } from '../../core/engine/interventions.ts'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { Run } from '../../runtime/run.ts'
import { scriptWith, waysOf } from './failure-combinations.ts'

const a8 = await loadScenario('A8')
const protocol = await loadProtocol(a8.protocol)

test.each([
  ['neighbours', a8, 9],
  ['groups', applyVariant(a8, 'fixed'), 3],
])('on %s the fatal ways are exactly those after which the database stops', (_, scenario, fatal) => {
  const story = Run.create(scenario, protocol)
  const all = waysOf(story)!
  expect([all.ways.length, all.ways.filter(({ isFatal }) => isFatal).length]).toEqual([84, fatal])
  for (const way of all.ways) {
    const run = story.edit(scriptWith(all, way))
    expect(waysOf(run)?.ways.find(({ isPlayed }) => isPlayed)?.dead).toEqual(way.dead)
    run.timeline.advanceTo(4_000_000)
    const { nodes } = run.timeline.worldAt(run.timeline.frontier)
    const hasStopped = nodes.some(({ state: now }) => now.up === 'up' && protocol.view(now).label === 'stopped')
    expect(hasStopped, way.dead.join()).toBe(way.isFatal)
  }
})

test.each<Intervention>([
  { atMs: 100, do: 'crash', node: 'n7' },
  { atMs: 100, do: 'pause', node: 'n7' },
])('after another fault nobody can tell by the places alone which ways are fatal: $do', (line) => {
  const story = Run.create(a8, protocol)
  expect(waysOf(story.edit([...story.plan.script, line]))).toBeUndefined()
})
