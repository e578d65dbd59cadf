import { expect, test } from 'vitest'
import type { RunPlan } from '#engine/simulator/plan.ts'
import type { TraceEventOf } from '#engine/simulator/trace.ts'
import { loadProtocolById } from '#protocols/catalog/protocol-registry.ts'
import { narrateEvent } from '#visualizer/scene/text/event-sentences.ts'
import { splitByRegion } from './states.ts'

const change = {
  kind: 'state',
  node: 'n1',
  from: 'role.electing.asking, disk.clean, monitor.on.even',
  to: 'role.leader, disk.clean, monitor.on.odd',
} as TraceEventOf<'state'>

test('each parallel region that changes has an entry of its own', () => {
  expect(splitByRegion(change)).toMatchObject([
    { from: 'role.electing.asking', to: 'role.leader' },
    { from: 'monitor.on.even', to: 'monitor.on.odd' },
  ])
})

test('the sentence for a state change names only those regions', async () => {
  const plan = {
    protocol: await loadProtocolById('raft'),
    nodes: [{ id: 'n1', name: 'S1' }],
    scenario: {},
  } as unknown as RunPlan

  expect(narrateEvent(change, { plan, trace: [] })).toBe('S1 changes from asking and even to leader and odd.')
})
