import { describe, expect, test } from 'vitest'
import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import { crashAndRestart } from '#testing/protocols/intervention-builders.ts'
import { TEST_CHARGE_OP, dropNthMessage, runDeliveryScenario } from './harness.ts'

const oneRetry = { clientRetries: 1 }
const keyless = { knobs: oneRetry, rulesOff: ['keys'], workload: [TEST_CHARGE_OP] }
const keyed = { knobs: oneRetry, workload: [TEST_CHARGE_OP] }
const twoCharges = [TEST_CHARGE_OP, { ...TEST_CHARGE_OP, atMs: 300, value: 50, client: 'c2' }]
const diskFull = (on: boolean, atMs: number): Intervention => ({ atMs, do: 'diskFull', node: 'n1', on })
const replyLost = [dropNthMessage(1, true)]

const balance = (run: ReturnType<typeof runDeliveryScenario>): number =>
  1000 - (run.server('n1').disk.charged['ana'] ?? 0)

describe('at most once: a client that gives up cannot know the outcome', () => {
  test.each([
    ['the response is lost', [dropNthMessage(1, true)], 900],
    ['the request is lost', [dropNthMessage(1)], 1000],
  ])('%s', (_, script, expected) => {
    const run = runDeliveryScenario({ ...keyless, knobs: { clientRetries: 0 }, script })
    expect([run.outcomes(), balance(run)]).toEqual([['unknown@1000'], expected])
  })
})

describe('at least once: a retry may be applied twice', () => {
  test('a lost response causes two charges, while the client sees one', () => {
    const run = runDeliveryScenario({ ...keyless, script: replyLost })
    expect([run.effects(), balance(run), run.outcomes()]).toEqual([[100, 100], 800, ['ok@1020 800']])
  })

  test('a lost request looks the same to the client but causes one charge', () => {
    const run = runDeliveryScenario({ ...keyless, script: [dropNthMessage(1)] })
    expect([run.effects(), balance(run), run.outcomes()]).toEqual([[100], 900, ['ok@1020 900']])
  })

  test('a request is applied up to retries + 1 times', () => {
    const script = [1, 2, 3].map((nth) => dropNthMessage(nth, true))
    expect(runDeliveryScenario({ ...keyless, knobs: { clientRetries: 3 }, script }).effects()).toHaveLength(4)
  })

  test("a response after the timeout leaves the client's outcome unknown", () => {
    const script: Intervention[] = [{ atMs: 0, do: 'hold', from: 'n1', to: 'c1', forMs: 1500 }]
    const run = runDeliveryScenario({ ...keyless, knobs: { clientRetries: 0 }, script })
    expect(run.outcomes()).toEqual(['unknown@1000 +ok@1520'])
  })
})

describe('idempotency keys: a request is applied once', () => {
  const restart = crashAndRestart(500, 'n1', 700)

  test.each([
    ['the response is lost', replyLost],
    ['the request is lost', [dropNthMessage(1)]],
    ['the response is lost and the server restarts', [...replyLost, ...restart]],
    ['the request arrives twice', [{ atMs: 0, do: 'duplicate', from: 'c1', to: 'n1' } as const]],
  ])('%s', (_, script) => {
    const run = runDeliveryScenario({ ...keyed, script })
    expect([run.effects(), balance(run)]).toEqual([[100], 900])
    expect(run.outcomes()[0]).toMatch(/^ok@\d+ 900$/)
  })

  test('a retry gets the original response, not the current balance', () => {
    const run = runDeliveryScenario({ ...keyed, clients: 2, workload: twoCharges, script: replyLost })
    expect(run.outcomes()).toEqual(['ok@1020 900', 'ok@20 850'])
  })

  test('a restarted client retries with the same key', () => {
    const script: Intervention[] = [...replyLost, ...crashAndRestart(500, 'c1', 600)]
    const run = runDeliveryScenario({ ...keyed, script })
    expect([run.effects(), run.notes('resumed', 'recognised')]).toEqual([
      [100],
      ['resumed c1@600', 'recognised n1@610'],
    ])
    expect(run.outcomes()).toEqual(['unknown@400 +ok@520'])
  })

  test('a retry after the key has expired is applied again', () => {
    const run = runDeliveryScenario({ ...keyed, knobs: { ...oneRetry, keepKeyMs: 500 }, script: replyLost })
    expect([run.effects(), run.notes('keyExpired')]).toEqual([[100, 100], ['keyExpired n1@1110']])
  })

  test('a server with a full disk neither charges nor responds', () => {
    const run = runDeliveryScenario({ ...keyed, script: [diskFull(true, 50), diskFull(false, 500)] })
    expect([run.effects(), run.outcomes()]).toEqual([[100], ['ok@1020 900']])
  })
})

describe('storing the key before the charge', () => {
  const keyFirst = { ...keyed, rulesOff: ['key-with-charge'], knobs: { ...oneRetry, keyComes: 'before' } }

  test('a retry between the two steps is neither applied nor acknowledged early', () => {
    const knobs = { clientTimeoutMs: 300, clientRetries: 3, keyComes: 'before' }
    const run = runDeliveryScenario({ ...keyFirst, knobs })
    expect([run.effects(600), run.effects(), run.outcomes()]).toEqual([[], [100], ['ok@520 900']])
    expect(run.notes('keyFirst', 'stillAtIt', 'charged')).toEqual([
      'keyFirst n1@110',
      'stillAtIt n1@410',
      'charged n1@610',
    ])
  })

  test('charges are applied in key order, and a retry gets its own stored balance', () => {
    const run = runDeliveryScenario({ ...keyFirst, clients: 2, workload: twoCharges, script: replyLost })
    expect([run.effects(700), run.effects()]).toEqual([[100], [100, 50]])
    expect(run.outcomes()).toEqual(['ok@1020 900', 'ok@520 850'])
  })

  test('a charge that is pending while the disk is full is applied once there is space', () => {
    const run = runDeliveryScenario({ ...keyFirst, script: [diskFull(true, 200), diskFull(false, 650)] })
    expect([run.effects(), run.outcomes()]).toEqual([[100], ['ok@620 900']])
  })
})
