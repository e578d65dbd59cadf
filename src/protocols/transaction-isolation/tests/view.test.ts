import { expect, test } from 'vitest'
import type { Message } from '#engine/simulator/protocol.ts'
import { protocol } from '../protocol.ts'
import {
  runIsolationScenario,
  testTxnReadStep,
  testTxnWriteStep,
  testTxnCommitStep,
  testTxnWorkloadOp,
} from './harness.ts'

const run = runIsolationScenario({
  knobs: { level: 'read committed' },
  workload: [
    testTxnWorkloadOp(100, 'c1', [testTxnWriteStep('1', 11), testTxnCommitStep(300)]),
    testTxnWorkloadOp(200, 'c2', [testTxnWriteStep('1', 12), { do: 'abort', atMs: 400 }]),
  ],
})
const stateAt = (ms: number) => run.node('n1', ms).state
const rows = (ms: number) => run.items('n1', 'rows', ms)
const transactions = (ms: number) => run.items('n1', 'transactions', ms)

test('a row shows its committed value and any uncommitted write', () => {
  expect(rows(50)).toEqual(['1: 10, confirmed', '2: 20, confirmed'])
  expect(rows(250)).toEqual(['1: 10→11?, open', '2: 20, confirmed'])
  expect(rows(350)).toEqual(['1: 11→12?, open', '2: 20, confirmed'])
  expect(rows(450)).toEqual(['1: 11, confirmed', '2: 20, confirmed'])
})

test('the database shows its open, waiting and finished transactions', () => {
  expect([50, 250, 350].map((ms) => [run.view('n1', ms).label, run.view('n1', ms).badge])).toEqual([
    ['IDLE', undefined],
    ['2 OPEN', '1 waiting'],
    ['1 OPEN', undefined],
  ])
  expect(transactions(50)).toEqual([])
  expect(transactions(250)).toEqual(['T1: open, open', 'T2: waiting for 1, open'])
  expect(transactions(450)).toEqual(['T1: committed, confirmed', 'T2: rolled back, out'])
})

test('a session shows its transaction and its last result', () => {
  expect(run.view('c1', 250)).toMatchObject({ kind: 'client', label: 'T1', badge: '1 = 11' })
})

test('`replica` lists the committed rows with the operation that wrote each', () => {
  expect(protocol.replica(stateAt(250))).toEqual([
    { key: '1', value: 10, state: 'committed' },
    { key: '2', value: 20, state: 'committed' },
  ])
  expect(protocol.replica(stateAt(450))[0]).toEqual({ key: '1', value: 11, op: 'c1@100', state: 'committed' })
})

test('a message is labeled with its statement or result', () => {
  const labelStatement = (fields: object) =>
    protocol.label({ type: 'statement', run: 'c1@1', txn: 1, n: 1, op: 'c1@1', ...fields } as Message)
  expect(
    [
      { do: 'read', key: 'x' },
      { do: 'write', key: 'x', value: 1 },
      { do: 'write', key: 'x', value: ['+', 1] },
      { do: 'write', key: 'x', value: ['+', -2] },
      { do: 'select', value: ['mod', 3, 0] },
      { do: 'commit' },
    ].map((fields) => labelStatement(fields).text),
  ).toEqual(['read x', 'x = 1', 'x + 1', 'x − 2', 'select value mod 3 0', 'commit'])
  const whole = { id: 'c1@1', op: 'txn', txn: [{ do: 'begin' }, testTxnReadStep('x'), testTxnWriteStep('x', 1)] }
  expect(labelStatement({ do: 'begin', whole })).toEqual({ text: 'read x, x = 1, commit', routine: false })
  const labelResult = (...steps: readonly unknown[]) =>
    protocol.label({ type: 'result', told: steps } as unknown as Message).text
  expect([
    labelResult(),
    labelResult(['read', 'x', null]),
    labelResult(['read', 'x', 1], ['write', 'x', 2]),
    labelResult(['select', true, [['x', 1]]]),
  ]).toEqual(['done', 'x = none', 'x = 2', '1 found'])
})
