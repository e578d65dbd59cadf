import { describe, expect, test } from 'vitest'
import { runScenarioHeadless } from '#engine/run/verdicts.ts'
import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import type { Invariant, Protocol } from '#engine/simulator/protocol.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { scriptedSend, scriptedProtocol, scriptedScenario } from '#engine/simulator/testing/scripted-protocol.ts'

const delivery: Invariant<boolean> = {
  id: 'delivery',
  title: 'The message arrives',
  start: () => false,
  step: (hasArrived, { type }) => ({ state: hasArrived || type === 'x' }),
  findWaiting: (hasArrived) => (hasArrived ? undefined : { why: 'n2 waits for x.', nodes: ['n2'] }),
}

function getVerdict(faults: readonly Intervention[], overrides: Partial<Scenario> = {}, invariant = delivery) {
  const protocol: Protocol = {
    ...scriptedProtocol,
    invariants: [invariant],
    assumes: () => ({ tolerates: ['crash', 'hold', 'partition'], reliable: true, maxCrashes: 1, maxDelayMs: 50 }),
  }
  const script = [scriptedSend(10, 'n1', 'n2', 'x'), ...faults]
  return runScenarioHeadless(scriptedScenario({ script, ...overrides }), protocol).verdicts[0]
}

const x = { from: 'n1', to: 'n2', type: 'x', sentAtMs: 10 } as const
const X = 'the x message that n1 sent to n2 at 10 ms'
const drop = { atMs: 15, do: 'drop', ...x } as const
const crash = (node: string): Intervention => ({ atMs: 15, do: 'crash', node })

describe('a liveness guarantee', () => {
  test('holds once nothing is waiting', () => expect(getVerdict([])?.holds).toBe(true))

  test('is violated from the last step of a run that cannot continue', () => {
    expect(getVerdict([crash('n2')])).toMatchObject({ holds: false, at: 20_000, evidence: { nodes: ['n2'] } })
  })

  test.each<Intervention>([
    { atMs: 15, do: 'hold', ...x },
    { atMs: 15, do: 'partition', sides: [['n1'], ['n2']] },
  ])('is undecided while a $do delays the message', (fault) => {
    expect(getVerdict([fault])).toMatchObject({ holds: null, why: 'n2 waits for x.' })
  })

  test('is not checked with settings to which it does not apply', () => {
    const verdict = getVerdict([drop], {}, { ...delivery, only: { tone: ['loud'] } })
    expect(verdict).toMatchObject({ holds: null, isVacuous: true })
  })

  test('says so if the algorithm does not guarantee it', () => {
    const verdict = getVerdict([crash('n2')], {}, { ...delivery, whyNotGuaranteed: () => 'without retries' })
    expect(verdict).toMatchObject({ holds: false, isNotGuaranteed: true })
  })
})

describe('a violation', () => {
  test.each<[string, readonly Intervention[], Partial<Scenario>?]>([
    [`${X} was dropped`, [drop]],
    [`${X} was dropped`, [drop, scriptedSend(20, 'n1', 'n3', 'y'), { ...crash('n1'), atMs: 25 }]],
    [`${X} was lost`, [], { network: { lossPct: 100 } }],
    [`${X} was lost because they have no link`, [], { network: { topology: [['n1', 'n3']] } }],
    [`${X} took longer than 50 ms`, [{ ...crash('n2'), atMs: 65 }], { network: { delayMs: [60, 60] } }],
    ['n3 crashed at 15 ms, so 2 nodes crashed, but at most 1 may', [crash('n2'), crash('n3')]],
    ['n2 restarted at 30 ms', [crash('n2'), { atMs: 30, do: 'restart', node: 'n2' }]],
    ['n2 restarted at 30 ms', [crash('n2'), { atMs: 30, do: 'heal', all: true }]],
  ])('is outside the system model if %s', (departure, faults, overrides) => {
    expect(getVerdict(faults, overrides)).toMatchObject({
      isOutsideModel: true,
      why: expect.stringContaining(`This run is outside the algorithm’s system model: ${departure}.`),
    })
  })

  test.each<[string, readonly Intervention[]]>([
    ['a crashed sender’s message is lost', [drop, crash('n1')]],
    ['a slow link is not used', [crash('n2'), { atMs: 0, do: 'slowLink', from: 'n1', to: 'n3', delayMs: 99 }]],
    ['a duplicate is not delivered', [crash('n2'), { atMs: 12, do: 'duplicate', ...x }]],
    ['a fault was skipped', [crash('n2'), { atMs: 16, do: 'drop', ...x, sentAtMs: 3 }]],
    ['an intervention only ends a fault', [crash('n2'), { atMs: 16, do: 'slow', node: 'n1', delayMs: 0 }]],
  ])('is inside the system model if %s', (_reason, faults) => {
    const verdict = getVerdict(faults)
    expect([verdict?.holds, verdict?.isOutsideModel]).toEqual([false, undefined])
  })
})

test('if crashed nodes may restart, only those that are down at once count', () => {
  const protocol: Protocol = {
    ...scriptedProtocol,
    invariants: [delivery],
    assumes: () => ({ tolerates: ['crash', 'restart'], maxCrashes: 1 }),
  }
  const explain = (atMs: number) => {
    const script: Intervention[] = [crash('n2'), { atMs, do: 'restart', node: 'n2' }, { ...crash('n3'), atMs: 30 }]
    return runScenarioHeadless(scriptedScenario({ script }), protocol).verdicts[0]?.why
  }
  expect(explain(20)).not.toContain('outside')
  expect(explain(40)).toContain('2 nodes crashed at once, but at most 1 may')
})
