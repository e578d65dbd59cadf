import { expect, test } from 'vitest'
import { getCollectionVisuals } from '#engine/simulator/testing/collection-items.ts'
import { protocol } from '../protocol.ts'
import { runRegisterScenario, testRegisterWriteOp } from './scenarios.ts'

const skewedNodes = [{ id: 'n1', clock: { offsetMs: 5000 } }, { id: 'n2' }]
const clocks = runRegisterScenario({
  nodes: skewedNodes,
  workload: [testRegisterWriteOp(100, 'n1', 'red'), testRegisterWriteOp(100, 'n2', 'green', { key: 'y' })],
})
const vectors = runRegisterScenario({
  knobs: { order: 'version vector', after: 'client' },
  script: [{ atMs: 0, do: 'cut', from: 'n1', to: 'n2' }],
  endMs: 1000,
  workload: [testRegisterWriteOp(100, 'n1', 'tea'), testRegisterWriteOp(150, 'n2', 'milk')],
})
const healed = runRegisterScenario({
  ...vectors.timeline.plan.scenario,
  knobs: { order: 'version vector', after: 'client' },
  script: [],
  endMs: 5000,
})

test('labels servers as replicas and shows the timestamp of each version', () => {
  expect(clocks.view('n2')).toEqual({ kind: 'other', label: 'replica' })
  expect(clocks.items('n2', 'store')).toEqual(['x: red · 5.102 s', 'y: green · 102 ms'])
  expect(getCollectionVisuals(protocol, clocks.node('n2').state)[0]?.items[0]).toMatchObject({
    description: 'x = red, with timestamp 5.102 s from n1.',
    op: 'c1@100',
  })
})

test('shows siblings under one key, with their version vectors', () => {
  expect(healed.items('n2', 'store')).toEqual(['x: tea | milk'])
  expect(healed.items('n2', 'versions of x')).toEqual(['tea: {n1:1}', 'milk: {n2:1}'])
  expect(protocol.replica(healed.node('n2').state).map(({ key, value }) => [key, value])).toEqual([
    ['x', 'tea'],
    ['x', 'milk'],
  ])
})

test('labels messages with their values and timestamps', () => {
  const texts = [...clocks.events('send'), ...vectors.events('send')].map(({ message }) => protocol.label(message).text)
  expect(texts).toContain('x = red · 5.102 s')
  expect(texts).toContain('x = tea · {n1:1}')
  expect(texts).toContain('sync red · 5.102 s | green · 102 ms')
})
