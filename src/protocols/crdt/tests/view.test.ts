import { expect, test } from 'vitest'
import { protocol } from '../protocol.ts'
import { isolateReplicasAt, crdtTestClientOp, runCrdtTestScenario } from './scenarios.ts'

test('labels a replica with its current values', () => {
  const run = runCrdtTestScenario({
    script: [isolateReplicasAt(1000)],
    workload: [
      crdtTestClientOp(100, 1, 'increment', 5),
      crdtTestClientOp(200, 2, 'add', 'tea'),
      crdtTestClientOp(2000, 2, 'decrement', 1),
    ],
  })
  const labels = (ms: number) => ['n1', 'n2', 'n3', 'c1'].map((id) => run.view(id, ms).label)
  expect(labels(50)).toEqual(['empty', 'empty', 'empty', 'idle'])
  expect(labels(4000)).toEqual(['x = 5, x = {tea}', 'x = 4, x = {tea}', 'x = 5, x = {tea}', 'idle'])
})

test('shows counters by entry, sets by element and registers by key', () => {
  const run = runCrdtTestScenario({
    workload: [
      crdtTestClientOp(100, 1, 'increment', 5, 'likes'),
      crdtTestClientOp(200, 2, 'decrement', 2, 'likes'),
      crdtTestClientOp(300, 1, 'add', 'tea', 'cart'),
      crdtTestClientOp(400, 1, 'add', 'milk', 'cart'),
      crdtTestClientOp(500, 1, 'remove', 'milk', 'cart'),
      crdtTestClientOp(600, 1, 'write', 'blue', 'colour'),
    ],
  })
  expect(['counter likes', 'set cart', 'registers'].map((collection) => run.items('n3', collection))).toEqual([
    ['n1: 5', 'n2: 0 − 2'],
    ['milk, out', 'tea'],
    ['colour: blue'],
  ])
})

test('labels messages with their content', () => {
  const run = runCrdtTestScenario({
    script: [isolateReplicasAt(1000), { atMs: 3000, do: 'heal' }],
    workload: [
      crdtTestClientOp(100, 1, 'increment', 5),
      crdtTestClientOp(2000, 1, 'increment', 1),
      crdtTestClientOp(2100, 1, 'add', 'tea', 'cart'),
    ],
  })
  const labels = new Set(run.events('send').map(({ message }) => protocol.label(message).text))
  expect([...labels].toSorted()).toEqual([
    'ack',
    'add cart = tea',
    'increment x = 1',
    'increment x = 5',
    'no updates',
    'ok',
    'x.n1 = 5',
    'x.n1 = 6',
    'x.n1 = 6 and 1 more',
  ])
})
