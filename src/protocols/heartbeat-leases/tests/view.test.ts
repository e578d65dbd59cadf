import { expect, test } from 'vitest'
import type { TestRun } from '#engine/simulator/testing/test-run.ts'
import { crashAt, cutLinkAt } from '#testing/protocols/intervention-builders.ts'
import { protocol } from '../protocol.ts'
import { runHeartbeatScenario as runCluster, monitorScenario } from './scenarios.ts'

test("a member's view omits dropped peers and marks probed ones as in doubt", () => {
  const script = [cutLinkAt(1050, 'n1', 'n3')]
  const noHelpers = runCluster({ knobs: { helpers: 0 }, script })
  expect(noHelpers.items('n1', 'members')).toEqual(['n1', 'n2'])
  expect(noHelpers.items('n3', 'members')).toEqual(['n2', 'n3'])
  const withHelpers = runCluster({ script })
  expect(withHelpers.items('n1', 'members', 1620)[2]).toBe('n3, uncertain')
  expect(withHelpers.items('n1', 'reached', 1700)).toEqual(['n3: n2, open'])
  expect(noHelpers.items('n1', 'reached')).toEqual([])
})

test('the monitor shows dropped workers and task owners; a worker shows its tasks', () => {
  const run = runCluster(monitorScenario, { script: [crashAt(1051, 'n2')] })
  expect(run.view('n1')).toEqual({ kind: 'other', label: '3 workers', timer: 'silence', badge: '1 suspected' })
  expect(run.items('n1', 'owners')).toEqual(['task 1: n4', 'task 2: n3'])
  expect(run.view('n4', 1000)).toEqual({ kind: 'other', label: 'no task', timer: 'lease' })
  expect(run.view('n3', 200).label).toBe('1 task')
  expect(['tasks', 'owners', 'work'].map((collection) => run.items('n3', collection, 200))).toEqual([
    ['task 2'],
    ['task 2: n3'],
    ['task 2: 4'],
  ])
})

test('nodes show conflicting owners for a task that has two', () => {
  const run = runCluster(monitorScenario, { script: [cutLinkAt(1051, 'n1', 'n2')], rulesOff: ['leases'] })
  const ownerOfFirst = (id: string) => run.items(id, 'owners')[0]
  expect(['n1', 'n2', 'n4'].map(ownerOfFirst)).toEqual(['task 1: n4', 'task 1: n2', 'task 1: n4'])
})

test('a crashed node shows only its initial label', () => {
  expect(runCluster({ script: [crashAt(1011, 'n3')] }).view('n3')).toEqual({ kind: 'other', label: 'starting' })
})

test('labels every message type', () => {
  const getPacketLabels = (run: TestRun) =>
    [...new Set(run.events('send').map(({ message }) => protocol.label(message).text))].toSorted()
  const workload = [{ atMs: 2000, op: 'ask', key: 'n3', to: 'n1' }]
  expect(getPacketLabels(runCluster({ script: [cutLinkAt(1050, 'n1', 'n3')], workload }))).toEqual([
    'ask n3',
    'heartbeat',
    'n1 is alive',
    'n3 is alive',
    'ok n3',
    'ping',
    'pong',
    'probe n1',
    'probe n3',
    'request for n3',
    'response',
  ])
  const monitored = runCluster(monitorScenario, { script: [crashAt(1051, 'n2')] })
  expect(getPacketLabels(monitored)).toEqual(['heartbeat', 'lease on task 1', 'lease on task 2', 'new task', 'no task'])
})
