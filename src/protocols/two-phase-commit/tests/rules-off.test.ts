import { expect, test } from 'vitest'
import { runScenarioHeadless } from '#engine/run/verdicts.ts'
import { crashAndRestart } from '#testing/protocols/intervention-builders.ts'
import { protocol } from '../protocol.ts'
import { bankTransferScenario, dropDecisionTo } from './transfer-scenario.ts'

test.each([
  ['yes-is-binding', [dropDecisionTo('n3'), ...crashAndRestart(200, 'n1', 9000)]],
  // The coordinator has lost the commit when n3 asks for the outcome.
  ['verdict-is-durable', [dropDecisionTo('n3'), ...crashAndRestart(200, 'n1', 3000)]],
  // n3 forgets its yes vote and skips the committed transfer.
  ['vote-is-durable', crashAndRestart(115, 'n3', 125)],
])('violates atomicity only with `%s` off', (rule, script) => {
  const scenario = bankTransferScenario({ script })
  const on = runScenarioHeadless(scenario, protocol)
  expect([on.verdicts[0]?.holds, on.measures['total']]).toEqual([true, 2000])
  const off = runScenarioHeadless({ ...scenario, rulesOff: [rule] }, protocol)
  expect(off.verdicts[0]).toMatchObject({ holds: false, why: 'n2 committed T1, but n3 aborted it.' })
  expect(off.measures['total']).toBe(1900)
})
