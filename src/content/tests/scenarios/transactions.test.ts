import { describe, expect, test } from 'vitest'
import { applyScenarioVariant } from '#core/engine/scenario/parser.ts'
import type { WorkloadOpSpec } from '#core/engine/scenario/schema.ts'
import { protocol as transactions } from '#content/protocols/transaction-isolation/protocol.ts'
import { protocol } from '#content/protocols/two-phase-commit/protocol.ts'
import { runScenarioHeadless } from '#runtime/verdicts.ts'
import { crashAndRestart } from '#content/protocols/testing/intervention-builders.ts'
import { scenario as i5 } from '#content/protocols/transaction-isolation/scenarios/snapshot-isolation-and-write-skew.ts'
import { scenario as i6 } from '#content/protocols/two-phase-commit/scenarios/two-phase-commit.ts'

/** Verifies the claims of the scenarios on transactions. */

describe('I5', () => {
  /** Returns all interleavings of Ana's and Ben's steps, given their counts. `true` marks a step of Ana's. */
  const interleavings = (ana: number, ben: number): readonly (readonly boolean[])[] => {
    if (ana + ben === 0) return [[]]
    const next = (isAna: boolean, rest: readonly (readonly boolean[])[]) => rest.map((order) => [isAna, ...order])
    return [
      ...(ana > 0 ? next(true, interleavings(ana - 1, ben)) : []),
      ...(ben > 0 ? next(false, interleavings(ana, ben - 1)) : []),
    ]
  }

  /** Runs both transactions in the given interleaving. Step `i` runs in phase `phases[i]` (0 to 2). */
  const simulate = (order: readonly boolean[], level: string, scenario: typeof i5, phases: readonly number[]) => {
    const workload = scenario.workload?.map((spec, clientIndex): WorkloadOpSpec => {
      const times = order.flatMap((isAna, slot) => (isAna === (clientIndex === 0) ? [2000 + 1000 * slot] : []))
      const txn = spec.txn?.map((step, i) => ({ ...step, atMs: times[phases[i] ?? 0] ?? 0 }))
      return { ...spec, atMs: 5, ...(txn && { txn }) }
    })
    const run = { ...scenario, knobs: { ...i5.knobs, level }, ...(workload && { workload }) }
    const { total, aborts, waitMs } = runScenarioHeadless(run, transactions).measures
    return { total, aborts, waits: (waitMs ?? 0) > 0 ? 1 : 0 }
  }

  const orders = interleavings(3, 3)
  /** Counts the twenty interleavings by outcome: doctors on call, aborts and waits. */
  const countOutcomes = (level: string, scenario: typeof i5, phases: readonly number[]) => {
    const counts: Record<string, number> = {}
    for (const order of orders) {
      const { total, aborts, waits } = simulate(order, level, scenario, phases)
      const name = `${total} on call, ${aborts} rolled back, ${waits} waited`
      counts[name] = (counts[name] ?? 0) + 1
    }
    return counts
  }

  test('18 of 20 interleavings have write skew, and serializable aborts exactly those', () => {
    expect(orders).toHaveLength(20)
    const stepPhases = [0, 0, 1, 2]
    expect(countOutcomes('snapshot', i5, stepPhases)).toEqual({
      '0 on call, 0 rolled back, 0 waited': 18,
      '1 on call, 0 rolled back, 0 waited': 2,
    })
    expect(countOutcomes('serializable', i5, stepPhases)).toEqual({
      '1 on call, 1 rolled back, 0 waited': 18,
      '1 on call, 0 rolled back, 0 waited': 2,
    })
  })

  test('locking reads wait instead of aborting in the same 18 interleavings', () => {
    expect(countOutcomes('read committed', applyScenarioVariant(i5, 'locks'), [0, 0, 0, 1, 2])).toEqual({
      '1 on call, 0 rolled back, 1 waited': 18,
      '1 on call, 0 rolled back, 0 waited': 2,
    })
  })
})

describe('I6', () => {
  const blockedMs = (script: typeof i6.script) =>
    runScenarioHeadless({ ...applyScenarioVariant(i6, 'fixed'), script }, protocol).measures['blockedMs']

  test('a participant blocks from its yes vote until the restarted coordinator decides', () => {
    const [drop, crash, restart] = i6.script
    if (!drop || !crash || !restart) throw new Error('I6 has an unexpected script')
    const votedAt = 900
    const deliveryMs = 300
    for (const outageMs of [1000, 10_000, 30_000]) {
      const restartMs = crash.atMs + outageMs
      expect(blockedMs([drop, crash, { ...restart, atMs: restartMs }])).toBe(restartMs + deliveryMs - votedAt)
    }
  })

  test('a crash after both decisions were sent adds no blocking time', () => {
    expect(blockedMs(i6.script.slice(1))).toBe(600)
  })

  test('stays atomic for any coordinator crash time, unless yes votes are not binding', () => {
    const crashes = Array.from({ length: 60 }, (_, i) => 400 + 25 * i)
    const nonAtomicCrashes = (rulesOff: readonly string[]) =>
      crashes.filter((atMs) => {
        const lost = i6.script.slice(0, 1)
        const outage = crashAndRestart(atMs, 'n1', atMs + 8000)
        const { verdicts } = runScenarioHeadless(
          { ...i6, rulesOff, script: [...lost, ...outage].toSorted((a, b) => a.atMs - b.atMs) },
          protocol,
        )
        return verdicts.some(({ check, holds }) => check === 'all-or-nothing' && holds === false)
      })
    expect(nonAtomicCrashes([])).toEqual([])
    expect(nonAtomicCrashes(['yes-is-binding']).length).toBeGreaterThan(5)
  })
})
