import { expect, test } from 'vitest'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { crashAndRestart } from '#testing/protocols/intervention-builders.ts'
import { findViolatedChecks } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import { TEST_CHARGE_OP, THREE_TEST_SEND_OPS, dropNthMessage, deliveryTestScenario } from './harness.ts'

// Each scenario passes with its safety rule on and violates a guarantee with the rule off.

const getViolations = (overrides: Partial<Scenario>, ...rulesOff: string[]) =>
  findViolatedChecks(deliveryTestScenario(overrides), protocol, ...rulesOff)

const retriedCharge = { knobs: { clientRetries: 1 }, workload: [TEST_CHARGE_OP] }

test('without `numbers`, a lost message goes undetected', () => {
  const scenario = { workload: THREE_TEST_SEND_OPS, script: [dropNthMessage(2)] }
  expect(getViolations(scenario)).toEqual([])
  expect(getViolations(scenario, 'numbers')).toEqual(['no-silent-gaps'])
  const buffering = { ...scenario, knobs: { early: 'wait' } }
  expect(getViolations(buffering)).toEqual([])
  expect(getViolations(buffering, 'numbers')).toEqual(['no-silent-gaps', 'shown-in-order'])
})

test('without `keys`, a charge whose response was lost is applied twice', () => {
  const scenario = { ...retriedCharge, script: [dropNthMessage(1, true)] }
  expect(getViolations(scenario)).toEqual([])
  expect(getViolations(scenario, 'keys')).toEqual(['no-duplicate-effects'])
})

test('without `key-with-charge`, a crash keeps the charge but loses its key', () => {
  const scenario = { ...retriedCharge, script: [dropNthMessage(1, true), ...crashAndRestart(500, 'n1', 700)] }
  expect(getViolations(scenario)).toEqual([])
  expect(getViolations(scenario, 'key-with-charge')).toEqual(['no-duplicate-effects'])
})

test('without `key-with-charge` and with the key first, a crash loses the charge', () => {
  const knobs = { clientRetries: 1, keyComes: 'before' }
  const withCrash = (atMs: number) => ({ ...retriedCharge, knobs, script: crashAndRestart(atMs, 'n1', 900) })
  expect(getViolations(withCrash(300))).toEqual([])
  expect(getViolations(withCrash(300), 'key-with-charge')).toEqual(['acked-writes-survive'])
  expect(getViolations(withCrash(105), 'key-with-charge')).toEqual([])
  expect(getViolations(withCrash(700), 'key-with-charge')).toEqual([])
})
