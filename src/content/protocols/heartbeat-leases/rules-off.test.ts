import { expect, test } from 'vitest'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { findViolatedChecks, clusterTestScenario } from '../testing/scenario-builders.ts'
import { cutLinkAt } from '../testing/intervention-builders.ts'
import { protocol } from './protocol.ts'
import { monitorWorkerScenario } from './testing/monitor-worker-fixtures.ts'

/** Each scenario passes with its safety rule on and violates an invariant with the rule off. */

const getViolations = (script: readonly Intervention[], ...rulesOff: readonly string[]) =>
  findViolatedChecks(clusterTestScenario(protocol, monitorWorkerScenario, { script }), protocol, ...rulesOff)

test('without `leases`, a partitioned worker keeps working after it is replaced', () => {
  const script = [cutLinkAt(1051, 'n1', 'n2')]
  expect(getViolations(script)).toEqual([])
  expect(getViolations(script, 'leases')).toEqual(['one-owner-per-task'])
})

test('without `look-before-work`, a resumed worker works on an expired lease', () => {
  const script: Intervention[] = [
    { atMs: 1051, do: 'pause', node: 'n2' },
    { atMs: 3033, do: 'resume', node: 'n2' },
  ]
  expect(getViolations(script)).toEqual([])
  expect(getViolations(script, 'look-before-work')).toEqual(['one-owner-per-task'])
})

test('without `count-from-request`, a delayed grant restarts an expired lease', () => {
  const script: Intervention[] = [
    { atMs: 1005, do: 'hold', from: 'n1', to: 'n2', forMs: 1500 },
    cutLinkAt(1051, 'n2', 'n1', true),
  ]
  expect(getViolations(script)).toEqual([])
  expect(getViolations(script, 'count-from-request')).toEqual(['one-owner-per-task'])
})
