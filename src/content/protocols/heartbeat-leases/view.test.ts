import { expect, test } from 'vitest'
import type { Intervention } from '../../../core/engine/interventions.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { runTestScenario } from '../../../core/engine/testing/test-run.ts'
import type { TestRun } from '../../../core/engine/testing/test-run.ts'
import { cluster } from '../testing/cluster.ts'
import { cut } from '../testing/script.ts'
import { protocol } from './protocol.ts'
import { ask, shop } from './testing/cluster.ts'

const playCluster = (...changes: readonly Partial<Scenario>[]) =>
  runTestScenario(cluster(protocol, ...changes), protocol)

test('a member shows whom it sees: who is out leaves a hole, who is asked about is in doubt', () => {
  const script = [cut(1050, 'n1', 'n3')]
  const blind = playCluster({ knobs: { helpers: 0 }, script })
  expect(blind.items('n1', 'members')).toEqual(['n1', 'n2'])
  expect(blind.items('n3', 'members')).toEqual(['n2', 'n3'])
  const helped = playCluster({ script })
  expect(helped.items('n1', 'members', 1620)[2]).toBe('n3, doubt')
  expect(helped.items('n1', 'reached', 1700)).toEqual(['n3: n2, open'])
  expect(blind.items('n1', 'reached')).toEqual([])
})

test('a monitor shows who is silent and whose each task is; a worker what it does', () => {
  const script: Intervention[] = [{ atMs: 1051, do: 'crash', node: 'n2' }]
  const run = playCluster(shop, { script })
  expect(protocol.view(run.node('n1').state)).toEqual({
    kind: 'other',
    label: '3 watched',
    badge: '1 silent',
  })
  expect(run.items('n1', 'owners')).toEqual(['task 1: n4', 'task 2: n3'])
  expect(protocol.view(run.node('n4', 1000).state)).toEqual({
    kind: 'other',
    label: 'no task',
  })
  expect(run.view('n3', 200).label).toBe('1 task')
  expect(['tasks', 'owners', 'work'].map((place) => run.items('n3', place, 200))).toEqual([
    ['task 2'],
    ['task 2: n3'],
    ['task 2: 4'],
  ])
})

test('a task with two owners stands twice in the table of owners', () => {
  const run = playCluster(shop, { script: [cut(1051, 'n1', 'n2')], rulesOff: ['leases'] })
  const ownerOfFirst = (id: string) => run.items(id, 'owners')[0]
  expect(['n1', 'n2', 'n4'].map(ownerOfFirst)).toEqual(['task 1: n4', 'task 1: n2', 'task 1: n4'])
})

test('a node that is down shows nothing', () => {
  const script: Intervention[] = [{ atMs: 1011, do: 'crash', node: 'n3' }]
  expect(protocol.view(playCluster({ script }).node('n3').state)).toEqual({
    kind: 'other',
    label: 'starts',
  })
})

test('what is written on a packet', () => {
  const pillsOf = (run: TestRun) =>
    [...new Set(run.events('send').map(({ message }) => protocol.label(message).text))].toSorted()
  const workload = [ask(2000, 'n3', { to: 'n1' })]
  expect(pillsOf(playCluster({ script: [cut(1050, 'n1', 'n3')], workload }))).toEqual(
    ['answer', 'ask n3', 'beat', 'n1 lives', 'n3 lives', 'ok n3', 'ping', 'pong', 'try n1', 'try n3'].toSorted(),
  )
  const script: Intervention[] = [{ atMs: 1051, do: 'crash', node: 'n2' }]
  expect(pillsOf(playCluster(shop, { script }))).toEqual(['ask me', 'beat', 'lease T1', 'lease T2', 'no task'])
})
