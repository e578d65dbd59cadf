import { expect, test } from 'vitest'
import { protocol } from '../protocol.ts'
import {
  TEST_CHARGE_OP,
  THREE_TEST_SEND_OPS,
  dropNthMessage,
  runDeliveryScenario,
  type DeliveryTestRun,
} from './harness.ts'

const secondLost = { workload: THREE_TEST_SEND_OPS, script: [dropNthMessage(2)] }
const effectsOf = (run: DeliveryTestRun): readonly string[] => run.items('n1', 'effects')

test('a lost message is drawn as a gap only with sequence numbers', () => {
  expect(effectsOf(runDeliveryScenario({ ...secondLost, rulesOff: ['numbers'] }))).toEqual(['m1', 'm3'])
  const numbered = runDeliveryScenario(secondLost)
  expect(effectsOf(numbered)).toEqual(['m1', '2, empty', 'm3'])
  expect(numbered.view('n1')).toEqual({ kind: 'other', label: '2 delivered' })
})

test('a server has a neutral label until its first charge', () => {
  const run = runDeliveryScenario({ workload: [TEST_CHARGE_OP] })
  expect([run.view('n1', 99).label, run.view('n1').label]).toEqual(['nothing yet', '1 charge'])
})

test('a buffered message is shown as waiting until the gap is filled', () => {
  const run = runDeliveryScenario({ ...secondLost, knobs: { acks: true, early: 'wait' } })
  expect([60, 130].map((ms) => run.items('n1', 'waiting', ms))).toEqual([['m3, open'], []])
  expect(run.view('c1', 60)).toMatchObject({ label: 'sent 3', badge: '1 unacknowledged' })
  expect(run.view('c1')).toEqual({ kind: 'client', label: 'sent 3' })
})

test('a key that is only in memory is drawn as not durable', () => {
  const keysOf = (...rulesOff: string[]) =>
    runDeliveryScenario({ rulesOff, workload: [TEST_CHARGE_OP] })
      .items('n1', 'keys')
      .map((key) => key.replace(/^.*: /, ''))
  expect([keysOf(), keysOf('key-with-charge'), keysOf('keys')]).toEqual([['900'], ['900, open'], []])
})

test('a key stored first is shown while its charge is still waiting', () => {
  const run = runDeliveryScenario({
    rulesOff: ['key-with-charge'],
    knobs: { keyComes: 'before' },
    workload: [TEST_CHARGE_OP],
  })
  const itemsAt = (ms: number) =>
    ['keys', 'waiting', 'effects'].map((collection) =>
      run.items('n1', collection, ms).map((item) => item.replace(/^.*: /, '')),
    )
  expect([itemsAt(300), itemsAt(700)]).toEqual([
    [['900'], ['−100, open'], []],
    [['900'], [], ['−100']],
  ])
})

test('a duplicate charge is shown twice', () => {
  const run = runDeliveryScenario({
    knobs: { clientRetries: 1 },
    rulesOff: ['keys'],
    workload: [TEST_CHARGE_OP],
    script: [dropNthMessage(1, true)],
  })
  expect(effectsOf(run)).toEqual(['−100', '−100'])
  expect(run.items('n1', 'charged')).toEqual(['ana: −200'])
  expect(run.view('c1', 500).label).toBe('paying 100 (ana)')
})

test('labels every message type', () => {
  const run = runDeliveryScenario({ knobs: { acks: true }, workload: [...THREE_TEST_SEND_OPS, TEST_CHARGE_OP] })
  const packetLabels = new Set(run.events('send').map(({ message }) => protocol.label(message).text))
  expect([...packetLabels].toSorted()).toEqual(['1 · m1', '2 · m2', '3 · m3', 'ack', 'ana − 100 with key', 'ok 900'])
  const plain = runDeliveryScenario({
    rulesOff: ['numbers', 'keys'],
    workload: [{ atMs: 0, op: 'send', value: 'm1' }, TEST_CHARGE_OP],
  })
  expect(plain.events('send').map(({ message }) => protocol.label(message).text)).toEqual(['m1', 'ana − 100', 'ok 900'])
})
