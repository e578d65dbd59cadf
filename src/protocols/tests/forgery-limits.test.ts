import { expect, test } from 'vitest'
import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import { runTestScenario } from '#engine/simulator/testing/test-run.ts'
import { loadProtocolById } from '#protocols/catalog/protocol-registry.ts'
import { fireTimerAt, makeByzantineAt } from '#testing/protocols/intervention-builders.ts'
import { clusterTestScenario, workloadWriteOp } from '#testing/protocols/scenario-builders.ts'

const protocol = await loadProtocolById('multi-paxos')

/** Returns why the simulator skips an intervention in a run in which n1 leads and proposes a write. */
function findRefusal(intervention: Intervention): string | undefined {
  const script = [makeByzantineAt(0, 'n1', 'honest'), fireTimerAt(1, 'n1', 'election'), intervention]
  const scenario = clusterTestScenario(protocol, { endMs: 400, workload: [workloadWriteOp(100, 1)], script })
  return runTestScenario(scenario, protocol)
    .events('script')
    .find(({ applied }) => !applied)?.reason
}

const sendAccept = (ballot: number, slot: number): Intervention => ({
  atMs: 200,
  do: 'send',
  node: 'n1',
  type: 'accept',
  parts: { ballot, slot },
  recipients: ['n2', 'n3'],
})

const REFUSAL = '“slot” must be from 0 to 1001: the receiver would handle every position up to it'

test('a traitor can send any ballot, but no slot far beyond the real one', () => {
  expect(findRefusal(sendAccept(1e9, 1001))).toBeUndefined()
  expect(findRefusal(sendAccept(1, 1e9))).toBe(REFUSAL)
})

test.each([
  [1e9, REFUSAL],
  ['1000000000', '“slot” must be a number'],
  [[1e9], '“slot” must be a number'],
])('tampering cannot change a slot to %j', (slot, reason) => {
  expect(findRefusal({ atMs: 50, do: 'tamper', from: 'n1', to: 'n2', type: 'accept', patch: { slot } })).toBe(reason)
})

test('a knob that counts something must be a whole number', async () => {
  const nakamoto = await loadProtocolById('nakamoto')
  expect(() => runTestScenario(clusterTestScenario(nakamoto, { knobs: { confirmations: 1.5 } }), nakamoto)).toThrow(
    'expected a whole number from 1 to 100',
  )
})
