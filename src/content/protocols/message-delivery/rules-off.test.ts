import { expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario-schema.ts'
import { runScenarioHeadless } from '../../../runtime/verdicts.ts'
import { crashAndRestart } from '../testing/intervention-builders.ts'
import { protocol } from './protocol.ts'
import { chargeAccountOp, dropNthMessage, deliveryTestScenario, streamSendOp } from './testing/harness.ts'

/** Each scenario passes with its safety rule on and violates a guarantee with the rule off. */

function getViolations(scenario: Scenario, ...rulesOff: string[]): readonly string[] {
  const { verdicts } = runScenarioHeadless({ ...scenario, rulesOff }, protocol)
  return verdicts.filter(({ holds }) => holds === false).map(({ check }) => check)
}

test('without `numbers`, a lost message goes undetected', () => {
  const workload = [streamSendOp(0, 'm1'), streamSendOp(20, 'm2'), streamSendOp(40, 'm3')]
  const scenario = deliveryTestScenario({ workload, script: [dropNthMessage(2)] })
  expect(getViolations(scenario)).toEqual([])
  expect(getViolations(scenario, 'numbers')).toEqual(['no-silent-gaps'])
  const buffering = deliveryTestScenario({ workload, script: [dropNthMessage(2)], knobs: { early: 'wait' } })
  expect(getViolations(buffering)).toEqual([])
  expect(getViolations(buffering, 'numbers')).toEqual(['no-silent-gaps', 'shown-in-order'])
})

test('without `keys`, a charge whose response was lost is applied twice', () => {
  const scenario = deliveryTestScenario({
    knobs: { clientRetries: 1 },
    workload: [chargeAccountOp(100)],
    script: [dropNthMessage(1, true)],
  })
  expect(getViolations(scenario)).toEqual([])
  expect(getViolations(scenario, 'keys')).toEqual(['no-duplicate-effects'])
})

test('without `key-with-charge`, a crash keeps the charge but loses its key', () => {
  const scenario = deliveryTestScenario({
    knobs: { clientRetries: 1 },
    workload: [chargeAccountOp(100)],
    script: [dropNthMessage(1, true), ...crashAndRestart(500, 'n1', 700)],
  })
  expect(getViolations(scenario)).toEqual([])
  expect(getViolations(scenario, 'key-with-charge')).toEqual(['no-duplicate-effects'])
})

test('without `key-with-charge` and with the key first, a crash loses the charge', () => {
  const crashAt = (atMs: number) =>
    deliveryTestScenario({
      knobs: { clientRetries: 1, keyComes: 'before' },
      workload: [chargeAccountOp(100)],
      script: crashAndRestart(atMs, 'n1', 900),
    })
  expect(getViolations(crashAt(300))).toEqual([])
  expect(getViolations(crashAt(300), 'key-with-charge')).toEqual(['acked-writes-survive'])
  expect(getViolations(crashAt(105), 'key-with-charge')).toEqual([])
  expect(getViolations(crashAt(700), 'key-with-charge')).toEqual([])
})
