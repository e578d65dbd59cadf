import { expect, test } from 'vitest'
import { crashAt, crashAndRestart, fireTimerAt } from '#testing/protocols/intervention-builders.ts'
import { protocol } from '../protocol.ts'
import { runSwarmTestScenario, type SwarmTestRun } from './harness.ts'

/** Returns a node's label and badge, such as `ACTIVE #11`. */
const formatView = (run: SwarmTestRun, id: string, ms: number): string => {
  const { label, badge } = run.view(id, ms)
  return badge === undefined ? label : `${label} ${badge}`
}

test('labels the controller, active drones with their order number, and idle drones', () => {
  const run = runSwarmTestScenario({ script: crashAndRestart(5100, 'n1') })
  expect(['n1', 'n2'].map((id) => formatView(run, id, 0))).toEqual(['LEADER T1', 'READY'])
  expect([5100, 7100].map((ms) => formatView(run, 'n2', ms))).toEqual(['ACTIVE #11', 'IDLE ?'])
})

test('a candidate shows its vote count and acts until its last order expires', () => {
  const script = [...['n1', 'n3', 'n4', 'n5'].map((id) => crashAt(5100, id)), fireTimerAt(5250, 'n2', 'silence')]
  const run = runSwarmTestScenario({ knobs: { withoutOrders: 'elect' }, script })
  expect([5251, 5271].map((ms) => formatView(run, 'n2', ms))).toEqual(['ACTIVE 1/4', 'ACTIVE 3/4'])
  expect(run.view('n2', 5271)).toMatchObject({ kind: 'candidate', epoch: 2 })
  const candidates = ['n2', 'n6', 'n7'].filter((id) => run.view(id, 12_000).kind === 'candidate')
  expect(candidates.map((id) => formatView(run, id, 12_000).split(' ')[0])).toContain('IDLE')
})

test('labels every message type', () => {
  const run = runSwarmTestScenario({
    knobs: { withoutOrders: 'elect', acks: true },
    script: [
      ...crashAndRestart(5100, 'n1', 8000),
      { atMs: 10_000, do: 'set', knob: 'withoutOrders', value: 'stop' },
      { atMs: 10_600, do: 'crash', node: '@leader' },
    ],
    endMs: 15_000,
  })
  const labels = new Set(run.events('send').map(({ message }) => protocol.label(message).text))
  expect([...labels].toSorted()).toEqual([
    'RequestVote, term 2',
    'ack',
    'get order',
    'order',
    'rejected, term 2',
    'vote granted, term 2',
  ])
})
