import { expect, test } from 'vitest'
import { workloadReadOp, workloadWriteOp } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import { runQuorumScenario } from './harness.ts'

const workload = [workloadWriteOp(100, 1), workloadReadOp(200)]

test("a client's badge counts the replies and acks received", () => {
  const run = runQuorumScenario({
    knobs: { coordination: 'client' },
    network: { clientDelayMs: [2, 2], links: [{ from: 'c1', to: 'n1', both: true, delayMs: [1, 1] }] },
    workload,
  })
  const views = [100, 103, 105, 107, 300].map((ms) => run.view('c1', ms)).map(({ label, badge }) => [label, badge])
  expect(views).toEqual([
    ['gathering', '0 replies'],
    ['gathering', '1 reply'],
    ['storing', '0 acks'],
    ['storing', '1 ack'],
    ['idle', undefined],
  ])
})

test('a server shows its copies with their versions', () => {
  const run = runQuorumScenario({ workload })
  expect(run.items('n2', 'store')).toEqual(['x: 1 · v1'])
  expect(protocol.replica(run.node('n2').state)).toEqual([{ key: 'x', value: 1, op: 'c1@100', state: 'stored' }])
})

test('labels messages, with a version query as the first round of a write', () => {
  const run = runQuorumScenario({ workload })
  const labels = run.events('deliver').map(({ message }) => protocol.label(message).text)
  expect([...new Set(labels)]).toEqual([
    'write x = 1',
    'get version(x)',
    'version 0',
    'put x = 1',
    'ack',
    'ok',
    'read x',
    'get x',
    'x = 1',
    'ok 1',
  ])
})
