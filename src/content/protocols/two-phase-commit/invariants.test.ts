import { expect, test } from 'vitest'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { runScenarioHeadless } from '../../../runtime/verdicts.ts'
import { protocol } from './protocol.ts'
import { bankTransferScenario } from './testing/transfer-scenario.ts'

/** Timeline: both banks vote yes at 112 ms, the coordinator commits at 122 ms, and the banks learn of it at 132 ms. */
const checkInvariants = (script: readonly Intervention[], rulesOff: readonly string[] = []) => {
  const { verdicts } = runScenarioHeadless(bankTransferScenario({ script, rulesOff: [...rulesOff] }), protocol)
  return ['all-or-nothing', 'acked-transfers-survive'].map((id) => verdicts.find(({ check }) => check === id)?.holds)
}
const dropDecision = (to: string): Intervention => ({
  atMs: 115,
  do: 'drop',
  from: 'n1',
  to,
  type: 'verdict',
  nth: 1,
})

test('both invariants are undecided while a crashed bank has yet to apply a commit', () => {
  expect(checkInvariants([{ atMs: 125, do: 'crash', node: 'n3' }])).toEqual([null, null])
  expect(checkInvariants([])).toEqual([true, true])
})

test('if both banks abort a committed transfer, atomicity holds but durability does not', () => {
  const script = [dropDecision('n2'), dropDecision('n3'), { atMs: 200, do: 'crash', node: 'n1' } as const]
  expect(checkInvariants(script, ['yes-is-binding'])).toEqual([true, false])
  // A crashed bank that voted yes could still commit, so atomicity is undecided.
  const crash = { atMs: 125, do: 'crash', node: 'n2' } as const
  expect(checkInvariants([crash, ...script.slice(1)], ['yes-is-binding'])).toEqual([null, false])
  expect(checkInvariants(script.slice(1), ['yes-is-binding'])).toEqual([false, false])
})
