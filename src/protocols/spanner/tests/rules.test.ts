import { describe, expect, test } from 'vitest'
import { runScenarioHeadless } from '#engine/run/verdicts.ts'
import { createRunPlan } from '#engine/simulator/plan.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { runTestScenario, type TestRun } from '#engine/simulator/testing/test-run.ts'
import { crashAndRestart, crashAt, partitionNetworkAt } from '#testing/protocols/intervention-builders.ts'
import { expectViolationWithoutRule } from '#testing/protocols/rule-necessity-suite.ts'
import { clusterTestScenario, findViolatedChecks } from '#testing/protocols/scenario-builders.ts'
import { getSafeTimes } from '../data.ts'
import { protocol } from '../protocol.ts'
import type { State } from '../replica.ts'
import type { NoteName } from '../spec.ts'
import { scenario as clockError } from '../teaching/scenarios/spanner-clock-error.ts'
import { scenario as commitWait } from '../teaching/scenarios/spanner-commit-wait.ts'
import { scenario as prepared } from '../teaching/scenarios/spanner-prepared-transactions.ts'
import { scenario as straddle } from '../teaching/scenarios/spanner-read-only-transactions.ts'
import { scenario as lagging } from '../teaching/scenarios/spanner-safe-time.ts'
import { writeBoth } from './requests.ts'

const withAllRules = (scenario: Scenario): Scenario => ({ ...scenario, rulesOff: [] })
const run = (scenario: Scenario) => runTestScenario(scenario, protocol)
const createScenario = (fields: Partial<Scenario>) =>
  clusterTestScenario(
    protocol,
    { network: { delayMs: [1, 1], clientDelayMs: [1, 1] }, knobs: { epsilonMs: 0 }, endMs: 1500 },
    fields,
  )

const getNotes = (result: TestRun, name: NoteName) =>
  result.events('note').flatMap(({ note, values }) => (note === name ? [values] : []))
const getTimestamps = (result: TestRun, name: NoteName) => getNotes(result, name).map(({ ts }) => ts)
const getReplica = (result: TestRun, id: string, ms?: number) => result.server(id, ms) as State
const getVersions = (result: TestRun, id: string) =>
  getReplica(result, id).versions.map(({ value, ts }) => `${String(value)} @${ts}`)

/** Returns the values that a client has read, in order. */
const getReads = (result: TestRun, client: string) =>
  result
    .operations()
    .filter((record) => record.client === client && record.outcome === 'ok')
    .flatMap(({ value }) => (Array.isArray(value) ? value.map((step: readonly unknown[]) => step[2]) : [value]))

const writeX = (atMs: number, value: number) => ({ atMs, client: 'c1', op: 'write', key: 'x', value })
const readAt = (atMs: number, key: string, value: number) => ({ atMs, client: 'c2', op: 'read-at', key, value })

describe('a read-only transaction between two writes (§4.1.4)', () => {
  test('reads both keys at its timestamp', () => {
    const result = run(withAllRules(straddle))
    expect(getTimestamps(result, 'commits')).toEqual([10, 20])
    expect(getTimestamps(result, 'startsRead')).toEqual([15])
    expect(getReads(result, 'c2')).toEqual([9, 11])
    expect(getVersions(result, 'n6')).toEqual(['1 @0', '11 @10', '12 @20'])
  })

  test('is not serializable if it reads the newest versions', () => {
    expect(getReads(run(straddle), 'c2')).toEqual([9, 12])
    expectViolationWithoutRule(withAllRules(straddle), protocol, { 'read-at-timestamp': 'serializable' })
  })
})

describe('a replica that lacks a commit (§4.1.3)', () => {
  test('holds the read until its safe time has reached the timestamp', () => {
    const result = run(withAllRules(lagging))
    expect(getNotes(result, 'waitsForLog')).toMatchObject([{ ts: 20, safe: 0 }])
    expect(result.outcomes()).toEqual(['ok@4', 'ok@16'])
    expect(getReads(result, 'c2')).toEqual([2])
  })

  test('returns a stale value if it does not wait', () => {
    expect(getReads(run(lagging), 'c2')).toEqual([1])
    expectViolationWithoutRule(withAllRules(lagging), protocol, { 'wait-for-log': 'strict-serializable' })
  })

  test('answers a snapshot read up to its safe time without a leader', () => {
    const workload = [writeX(9, 2), readAt(30, 'x', 9), readAt(40, 'x', 10), readAt(50, 'x', 11)]
    const result = run(createScenario({ workload, script: [crashAt(20, 'n1'), crashAt(20, 'n3')] }))
    expect(result.outcomes()).toEqual(['ok@4', 'ok@2', 'ok@2', 'unknown@1050'])
    expect(getReads(result, 'c2')).toEqual([1, 2])
  })
})

describe('a reader with a wrong clock', () => {
  test('a timestamp that is too low is serializable, but not strictly, and outside the system model', () => {
    const result = run(clockError)
    expect([getTimestamps(result, 'commits'), getTimestamps(result, 'startsRead')]).toEqual([[10], [5]])
    expect(getReads(result, 'c2')).toEqual([1])

    const violated = runScenarioHeadless(clockError, protocol).verdicts.filter(({ holds }) => holds === false)
    expect(violated).toMatchObject([{ check: 'strict-serializable', why: expect.stringContaining('system model') }])
  })

  test('an ε that covers the error restores the guarantee', () => {
    expect(findViolatedChecks({ ...clockError, knobs: { epsilonMs: 10 } }, protocol)).toEqual([])
  })

  test('a timestamp that is too high waits for the leader’s clock', () => {
    const result = run({ ...clockError, script: [{ atMs: 0, do: 'skew', node: 'c2', offsetMs: 10 }] })
    expect(result.notes('advances')).toEqual(['advances n1@25'])
    expect(getReads(result, 'c2')).toEqual([2])
  })
})

describe('commit wait (§4.1.2)', () => {
  test('[1, 10] gives the timestamp 10, and every replica hides the commit until [11, 20]', () => {
    const result = run(withAllRules(commitWait))
    expect(getNotes(result, 'chooses')).toMatchObject([{ earliest: 1, latest: 10, ts: 10 }])
    expect(getNotes(result, 'endsWait')).toMatchObject([{ earliest: 11, latest: 20 }])
    expect(result.notes('stores', 'copies')).toEqual(['stores n1@11', 'copies n2@12', 'copies n3@12'])
    expect(getTimestamps(result, 'startsRead')).toEqual([5, 12])
    expect([getReads(result, 'c2'), getReads(result, 'c3')]).toEqual([[1], [2]])
  })

  test('without it, a read that starts after the commit misses it', () => {
    const result = run(commitWait)
    expect([result.outcomes()[0], getReads(result, 'c2')]).toEqual(['ok@4', [1]])
    expectViolationWithoutRule(withAllRules(commitWait), protocol, { 'commit-wait': 'strict-serializable' })
  })

  test('it does not protect a reader that takes earliest', () => {
    expectViolationWithoutRule(withAllRules(commitWait), protocol, { 'read-at-latest': 'strict-serializable' })
  })

  test('it takes 2ε + 1 ms, overlaps replication, and holds the lock', () => {
    const workload = [writeX(0, 2), { ...writeX(0, 3), client: 'c2' }]
    expect(run(createScenario({ knobs: { epsilonMs: 50 }, workload })).outcomes()).toEqual(['ok@103', 'ok@204'])
  })

  test.each([
    { epsilonMs: 500, outcome: 'ok', warnings: 0 },
    { epsilonMs: 530, outcome: 'unknown', warnings: 1 },
  ])('the settings warn if it outlasts a client’s retries: ε = $epsilonMs', ({ epsilonMs, outcome, warnings }) => {
    const scenario = createScenario({ knobs: { epsilonMs }, workload: [writeX(0, 2)] })
    const result = run(scenario)
    expect([result.operations()[0]?.outcome, getNotes(result, 'commits').length]).toEqual([outcome, 1])
    expect(protocol.configWarnings?.(createRunPlan(scenario, protocol).config, 6)).toHaveLength(warnings)
  })

  test('a new leader finishes it', () => {
    const result = run(
      createScenario({ knobs: { epsilonMs: 300 }, workload: [writeX(0, 2)], script: [crashAt(9, 'n1')] }),
    )
    const commit = result.events('note').find(({ note }) => note === 'commits')
    expect(commit).toMatchObject({ at: 602_000, values: { ts: 301 } })
  })
})

describe('a prepared transaction (§4.1.3, §4.2.1)', () => {
  test('keeps the safe time below its prepare timestamp, and commits at the same timestamp after a failover', () => {
    const result = run(withAllRules(prepared))
    expect(getSafeTimes(getReplica(result, 'n5', 40))).toEqual({ log: 22, transactions: 6 })
    expect(getVersions(result, 'n5')).toEqual(['1 @0', '11 @10'])
    expect(getReads(result, 'c2')).toEqual([11])
  })

  test('a replica that ignores it returns a stale value', () => {
    expect(getReads(run(prepared), 'c2')).toEqual([1])
    expectViolationWithoutRule(withAllRules(prepared), protocol, { 'wait-for-prepared': 'strict-serializable' })
  })

  test('does not delay a read below its prepare timestamp', () => {
    const result = run({ ...withAllRules(prepared), workload: [writeBoth(5, 9, 11), readAt(20, 'y', 6)] })
    expect([result.outcomes()[1], getReads(result, 'c2')]).toEqual(['ok@2', [1]])
  })

  test('raises the commit timestamp to its prepare timestamp', () => {
    const script = [{ atMs: 0, do: 'skew', node: 'n4', offsetMs: 20 } as const]
    const result = run(createScenario({ knobs: { epsilonMs: 20 }, workload: [writeBoth(5, 9, 11)], script }))
    expect(getNotes(result, 'choosesHigher')).toMatchObject([{ latest: 30, ts: 47 }])
    expect([getVersions(result, 'n1').at(-1), getVersions(result, 'n4').at(-1)]).toEqual(['9 @47', '11 @47'])
  })

  test('aborts if the coordinator has restarted without logging a decision', () => {
    const knobs = { clientRetries: 0 }
    const result = run(createScenario({ knobs, workload: [writeBoth(5, 9, 11)], script: crashAndRestart(8, 'n1', 20) }))
    expect(getNotes(result, 'abortsUnknown')).toHaveLength(1)
    expect(getSafeTimes(getReplica(result, 'n5')).transactions).toBe(Infinity)
    expect(getVersions(result, 'n5')).toEqual(['1 @0'])
  })
})

test('a coordinator that cannot reach the participant aborts', () => {
  const script = [partitionNetworkAt(0, 'n1 n2 n3 c1', 'n4 n5 n6')]
  const result = run(createScenario({ workload: [writeBoth(5, 9, 11)], script }))
  expect(result.operations()).toMatchObject([{ outcome: 'failed' }])
  expect(getVersions(result, 'n1')).toEqual(['1 @0'])
})

test.each<[string, NonNullable<Scenario['workload']>[number]]>([
  ['an unknown key', { op: 'read', key: 'z' }],
  ['a list as the value', { op: 'write', key: 'x', value: [1, 2] }],
  ['a negative timestamp', { op: 'read-at', key: 'x', value: -1 }],
  ['no steps', { op: 'txn', txn: [] }],
  [
    'a read and a write',
    {
      op: 'txn',
      txn: [
        { do: 'read', key: 'x' },
        { do: 'write', key: 'y', value: 2 },
      ],
    },
  ],
])('a client rejects a request with %s', (_name, request) => {
  const scenario = createScenario({ workload: [request], endMs: 50 })
  expect(run(scenario).outcomes()).toEqual(['failed@0'])
  expect(findViolatedChecks(scenario, protocol)).toEqual([])
})
