import { describe, expect, test } from 'vitest'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import {
  crashAndRestart,
  crashAt,
  healAt,
  partitionNetworkAt,
  restartAt,
} from '#testing/protocols/intervention-builders.ts'
import { expectViolationWithoutRule } from '#testing/protocols/rule-necessity-suite.ts'
import { findViolatedChecks } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import { crashCoordinatorMidBroadcast, createThreePhaseScenario, getTestBankIds } from './three-phase-scenario.ts'
import { bankTransferScenario, runTransfer } from './transfer-scenario.ts'

/** Returns each bank's state at a time, such as `committed aborted uncertain`. A crashed bank is `down`. */
function getBankStates(fields: Partial<Scenario>, ms?: number): string {
  const run = runTransfer(fields)
  return getTestBankIds(Number(fields.nodes) - 1)
    .map((id) => (run.node(id, ms).state.up === 'down' ? 'down' : run.view(id, ms).label))
    .join(' ')
}

test.each([2, 3, 4, 7])(
  'with %i participants, it takes 2N more messages and 2T more than two-phase commit',
  (banks) => {
    const costs = ['two-phase', 'three-phase'].map((algorithm) => {
      const run = runTransfer(createThreePhaseScenario(banks, [], { algorithm }))
      const { request: _, response: __, ...counts } = Object.fromEntries(run.worldAt(2000).sentByType)
      return [counts, run.notes('obeysCommit')[0]]
    })
    const twoPhase = { prepare: banks, vote: banks, verdict: banks, done: banks }
    expect(costs).toEqual([
      [twoPhase, 'obeysCommit n2@132'],
      [{ ...twoPhase, preCommit: banks, ack: banks }, 'obeysCommit n2@152'],
    ])
  },
)

describe('the termination protocol', () => {
  test.each([
    [
      'aborts if a participant has not voted',
      [crashCoordinatorMidBroadcast(105, 'n2', 'n3')],
      'aborted aborted aborted',
    ],
    ['aborts if all are uncertain', [crashCoordinatorMidBroadcast(125)], 'aborted aborted aborted'],
    ['commits if one is pre-committed', [crashCoordinatorMidBroadcast(125, 'n4')], 'committed committed committed'],
    ['commits if one has committed', [crashCoordinatorMidBroadcast(145, 'n3')], 'committed committed committed'],
    [
      'aborts if the only pre-committed one crashes',
      [crashCoordinatorMidBroadcast(125, 'n2'), crashAt(140, 'n2')],
      'down aborted aborted',
    ],
    [
      'survives the crash of the new coordinator',
      [crashCoordinatorMidBroadcast(125, 'n4'), crashAt(325, 'n2')],
      'down committed committed',
    ],
    [
      'ignores a pre-committed participant that restarts',
      [crashCoordinatorMidBroadcast(125, 'n2'), ...crashAndRestart(140, 'n2', 150)],
      'aborted aborted aborted',
    ],
    ['is not needed if a participant crashes after its vote', [crashAt(125, 'n3')], 'committed down committed'],
    [
      'leaves a total failure to the coordinator',
      ['n1', 'n2', 'n3', 'n4'].flatMap((node) => crashAndRestart(125, node, 300)),
      'committed committed committed',
    ],
  ])('%s', (_name, script, states) => {
    const fields = createThreePhaseScenario(3, script)
    expect(getBankStates(fields)).toBe(states)
    expect(findViolatedChecks(bankTransferScenario(fields), protocol)).toEqual([])
  })

  test('runs on the lowest running participant', () => {
    const run = runTransfer(createThreePhaseScenario(4, [crashCoordinatorMidBroadcast(125), crashAt(130, 'n2')]))
    expect(run.notes('takesOver')).toEqual(['takesOver n3@512'])
  })

  test.each([
    [[], 'failed'],
    [['n3'], 'ok'],
  ])('a restarted coordinator whose PRE-COMMIT reached %j reports the participants’ decision', (reaching, outcome) => {
    const script = [crashCoordinatorMidBroadcast(125, ...reaching), restartAt(150, 'n1')]
    expect(runTransfer(createThreePhaseScenario(2, script)).outcomes()).toEqual([outcome])
  })
})

describe('a partition that isolates the only pre-committed participant', () => {
  const script = [crashCoordinatorMidBroadcast(125, 'n2'), partitionNetworkAt(140, 'n2', 'n3 n4'), healAt(1000)]

  test('violates atomicity', () =>
    expect(getBankStates(createThreePhaseScenario(3, script))).toBe('committed aborted aborted'))

  test('blocks that participant if termination requires a majority', () => {
    const fields = createThreePhaseScenario(3, script, { requireMajority: true })
    expect([999, 2000].map((ms) => getBankStates(fields, ms))).toEqual([
      'pre-committed aborted aborted',
      'aborted aborted aborted',
    ])
  })
})

test('without waiting for the ACKs, two crashes violate atomicity', () => {
  const scenario = bankTransferScenario(
    createThreePhaseScenario(3, [crashCoordinatorMidBroadcast(125, 'n2'), crashAt(140, 'n2')]),
  )
  expectViolationWithoutRule(scenario, protocol, { 'wait-for-acks': 'no-commit-while-uncertain' })
  expectViolationWithoutRule(scenario, protocol, { 'wait-for-acks': 'all-or-nothing' })
})
