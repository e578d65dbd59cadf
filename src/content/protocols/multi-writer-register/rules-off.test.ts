import { expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario-schema.ts'
import { runScenarioHeadless } from '../../../runtime/verdicts.ts'
import { expectViolationWithoutRule } from '../testing/safety-rule-suite.ts'
import { protocol } from './protocol.ts'
import { multiWriterTestScenario, multiWriterWriteOp } from './testing/scenarios.ts'

function runWithout(scenario: Scenario, ...rulesOff: string[]) {
  const { verdicts, measures } = runScenarioHeadless({ ...scenario, rulesOff }, protocol)
  const violated = verdicts.filter(({ holds }) => holds === false).map(({ check }) => check)
  return { violated, ackedLost: measures['ackedLost'] }
}

const clean = { violated: [], ackedLost: 0 }

test('`newest-wins`: a delayed old write overwrites a newer one', () => {
  const scenario = multiWriterTestScenario({
    knobs: { syncEveryMs: 10_000 },
    workload: [multiWriterWriteOp(100, 'n1', 'old'), multiWriterWriteOp(500, 'n1', 'new')],
    script: [{ atMs: 50, do: 'hold', from: 'n1', to: 'n2', type: 'replicate', forMs: 1000 }],
  })
  expect(runWithout(scenario)).toEqual(clean)
  // The replicas differ, but convergence is not violated yet because the next sync is pending.
  expect(runWithout(scenario, 'newest-wins').violated).toEqual(['only-newer-replaces'])
  expectViolationWithoutRule(scenario, protocol, { 'newest-wins': 'only-newer-replaces' })
})

test('`stamps-rise`: a server drops the next write after its clock is set back', () => {
  const scenario = multiWriterTestScenario({
    workload: [multiWriterWriteOp(1000, 'n1', 'old'), multiWriterWriteOp(2000, 'n1', 'new')],
    script: [{ atMs: 1500, do: 'skew', node: 'n1', offsetMs: -1500 }],
  })
  expect(runWithout(scenario)).toEqual(clean)
  expect(runWithout(scenario, 'stamps-rise')).toEqual({
    violated: ['stamps-rise', 'acked-writes-survive'],
    ackedLost: 1,
  })
  expectViolationWithoutRule(scenario, protocol, { 'stamps-rise': 'stamps-rise' })
})

test('`stamps-rise`: a client that reuses counter value 1 loses its second write', () => {
  const scenario = multiWriterTestScenario({
    knobs: { order: 'client counter', ties: 'keep' },
    workload: [multiWriterWriteOp(1000, 'n1', 'old'), multiWriterWriteOp(2000, 'n1', 'new')],
  })
  expect(runWithout(scenario)).toEqual(clean)
  expect(runWithout(scenario, 'stamps-rise')).toEqual({
    violated: ['stamps-rise', 'acked-writes-survive'],
    ackedLost: 1,
  })
})

test('`learn-from-messages`: a Lamport clock that ignores messages loses a later write', () => {
  const scenario = multiWriterTestScenario({
    knobs: { order: 'lamport', ties: 'keep' },
    workload: [multiWriterWriteOp(1000, 'n1', 'old'), multiWriterWriteOp(2000, 'n2', 'new')],
  })
  expect(runWithout(scenario)).toEqual(clean)
  expect(runWithout(scenario, 'learn-from-messages')).toEqual({
    violated: ['causes-come-first', 'acked-writes-survive'],
    ackedLost: 1,
  })
  expectViolationWithoutRule(scenario, protocol, { 'learn-from-messages': 'causes-come-first' })
})

test('`dots`: one of two concurrent writes through the same server is dropped', () => {
  const scenario = multiWriterTestScenario({
    knobs: { order: 'version vector', after: 'client' },
    workload: [multiWriterWriteOp(1000, 'n1', 'Ana’s'), multiWriterWriteOp(2000, 'n1', 'Ben’s', { client: 'c2' })],
  })
  expect(runWithout(scenario)).toEqual(clean)
  // Not counted as lost: the client history cannot show that the overwrite was unintended.
  expect(runWithout(scenario, 'dots')).toEqual({ violated: ['only-newer-replaces'], ackedLost: 0 })
  expectViolationWithoutRule(scenario, protocol, { dots: 'only-newer-replaces' })
})
