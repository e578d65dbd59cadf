import { formatCollectionItems } from '../../core/engine/testing/collection-items.ts'
import { describe, expect, test } from 'vitest'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { protocol } from '../protocols/primary-backup/protocol.ts'
import { Run } from '../../runtime/run.ts'
import { finish, measuresAt, priceOf } from '../../runtime/verdicts.ts'
import { scenario as e1 } from './e1-asynchronous-replication.ts'
import { scenario as e2 } from './e2-split-brain-and-majorities.ts'
import { scenario as e3 } from './e3-write-concern.ts'
import { scenario as e4 } from './e4-cascading-failover.ts'
import { scenario as e5 } from './e5-failover-to-a-stale-replica.ts'

/** Checks the claims that the scenarios of chapter 5 make. */

const finished = (scenario: Scenario, seed = scenario.seed) => finish(scenario, protocol, seed)

const jittery = (scenario: Scenario): Scenario => ({
  ...scenario,
  network: { ...scenario.network, delayMs: [8, 15], clientDelayMs: [1, 3] },
})

const seeds = Array.from({ length: 10 }, (_, i) => i + 1)

function price(scenario: Scenario): unknown {
  const fixed = scenario.variants?.[0]
  if (!fixed) return undefined
  const [broken, mended] = [finished(scenario), finished(applyVariant(scenario, 'fixed'))]
  return priceOf(fixed, protocol, broken.measures, mended.measures)
}

describe.each([e1, e2, e3])('$id, $title', (scenario) => {
  test('with delays that vary: broken on every seed, mended on the same seeds (1 to 10)', { timeout: 60_000 }, () => {
    for (const seed of seeds) {
      expect(finished(jittery(scenario), seed).measures['ackedLost'], `seed ${seed}`).toBeGreaterThan(0)
      const fixed = finished(jittery(applyVariant(scenario, 'fixed')), seed)
      expect(fixed.measures['ackedLost'], `seed ${seed}`).toBe(0)
      expect(fixed.verdicts.find(({ check }) => check === 'acked-writes-survive')?.holds, `seed ${seed}`).toBe(true)
    }
  })
})

describe.each([e1, e3])('$id, $title', (scenario) => {
  test('the price: a round trip to a server that has the write too', () => {
    expect(price(scenario)).toEqual({ name: 'ackLatencyMs', unit: 'ms', broken: 4, fixed: 24 })
  })

  test('the solution of the task does what the task asks for', () => {
    const solved = finished({ ...scenario, script: scenario.lesson?.solution ?? [] })
    expect(solved.measures['ackedLost']).toBe(scenario === e1 ? 10 : 1)
  })
})

describe('E1', () => {
  test('the standby dies: nobody hears OK until an operator reconfigures', () => {
    const { world } = finished(applyVariant(e1, 'standby-dead'))
    const answered = world.operations.flatMap(({ outcome, returnedAt = 0 }) =>
      outcome === 'ok' ? [returnedAt / 1000] : [],
    )
    expect(answered.filter((at) => at > 1017 && at < 2205)).toEqual([])
    expect(answered.filter((at) => at <= 1017).length).toBeGreaterThan(90)
    expect(answered.filter((at) => at >= 2205).length).toBeGreaterThan(100)
  })

  test('moving the crash loses from 0 to 10 writes: what was acknowledged since the last batch', () => {
    const lost = (atMs: number) =>
      finished({ ...e1, script: [{ atMs, do: 'crash', node: 'n1' }, ...e1.script.slice(1)] }).measures['ackedLost']
    expect([2301, 2303, 2345, 2391, 2399].map(lost)).toEqual([0, 1, 5, 9, 10])
  })
})

describe('E2', () => {
  const fixed = applyVariant(e2, 'fixed')
  const mastersAt = (scenario: Scenario, ms: number) => {
    const run = Run.create(scenario, protocol)
    run.timeline.advanceTo(run.plan.endsAt)
    const { nodes } = run.timeline.worldAt(run.timeline.momentAt(ms * 1000))
    return nodes.flatMap(({ state: now }) => (protocol.view(now).kind === 'leader' && now.up === 'up' ? [now.id] : []))
  }

  test('whoever misses the master takes over: two at once, and all of Ana’s writes since the cut go', () => {
    expect(mastersAt(e2, 3000)).toEqual(['n1', 'n5'])
    expect(finished(e2).measures['ackedLost']).toBe(30)
  })

  test('with votes of a majority of all, two of five ask again and again and never lead', () => {
    const run = Run.create(fixed, protocol)
    run.timeline.advanceTo(run.plan.endsAt)
    const during = run.timeline.trace.filter(({ at }) => at > 1_050_000 && at < 4_050_000)
    const asked = during.filter((event) => event.kind === 'note' && event.note === 'soundsOut')
    expect(asked.length).toBeGreaterThanOrEqual(4)
    expect(during.filter((event) => event.kind === 'note' && event.note === 'elected')).toEqual([])
    expect(mastersAt(fixed, 3000)).toEqual(['n1'])
    expect(mastersAt(fixed, 7000)).toEqual(['n1'])
  })

  test('the price: Ben is told no, 29 times where he was told OK before', () => {
    const { ok = 0, failed = 0, unknown = 0 } = finished(fixed).measures
    expect([ok, failed, unknown]).toEqual([69, 29, 2])
    expect(finished(e2).measures['ok']).toBe(98)
  })
})

describe('E3', () => {
  test('lost are those acknowledged from the cut to the stepping down, at ten a second', () => {
    const run = Run.create(e3, protocol)
    run.timeline.advanceTo(run.plan.endsAt)
    const steppedDown = run.timeline.trace.find((event) => event.kind === 'note' && event.note === 'steppedDown')
    const seconds = ((steppedDown?.at ?? 0) / 1000 - 5050) / 1000
    expect(measuresAt(run, run.timeline.frontier)['ackedLost']).toBe(Math.round(10 * seconds))
  })

  test('after the step-down writes fail, they are not unknown', () => {
    const { measures } = finished(e3)
    expect([measures['failed'], measures['unknown']]).toEqual([20, 0])
  })
})

describe('E3, opening: what the page opens on', () => {
  const run = Run.create(applyVariant(e3, 'opening'), protocol)
  run.timeline.advanceTo(run.plan.endsAt)
  const serversAt = (ms: number) =>
    run.timeline
      .worldAt(run.timeline.momentAt(ms * 1000))
      .nodes.flatMap(({ state: now, client }) => (client ? [] : [now]))
  const facesAt = (ms: number) => serversAt(ms).map((now) => protocol.view(now))
  const logsAt = (ms: number) => serversAt(ms).map((now) => formatCollectionItems(protocol, now, 'log'))

  test('there is a leader at once, and after two seconds a write that is safe on 3 of 3', () => {
    expect(facesAt(0).map(({ label }) => label)).toEqual(['PRIMARY E1', 'replica E1', 'replica E1'])
    const one = ['x = 1 · epoch 1, sure']
    expect(logsAt(2000)).toEqual([one, one, one])
  })

  test('it stops on the question at 4 s, with the write on its way to the leader that is cut off', () => {
    expect(run.plan.scenario.stops?.[0]?.when).toBe(4000)
    const { inFlight: flights, sides } = run.timeline.worldAt(run.timeline.momentAt(4_000_000))
    expect(flights.find(({ messageId: birth }) => birth.from === 'c1')?.message).toMatchObject({
      type: 'request',
      value: 2,
    })
    expect(sides).toEqual([
      ['n1', 'c1'],
      ['n2', 'n3', 'c2'],
    ])
  })

  test('S1 acknowledges alone, S2 is elected, Ben writes through it, and S1 takes x = 2 back', () => {
    expect(facesAt(7000).map(({ label }) => label)).toEqual(['PRIMARY E1', 'PRIMARY E2', 'replica E2'])
    const theirs = ['x = 1 · epoch 1, sure', '· epoch 2, sure', 'x = 7 · epoch 2, sure']
    expect(logsAt(8000)).toEqual([['x = 1 · epoch 1, sure', 'x = 2 · epoch 1, open'], theirs, theirs])
    expect(logsAt(12_000)[0]).toEqual(theirs)
    expect(serversAt(12_000).map((now) => formatCollectionItems(protocol, now, 'rollback'))[0]).toEqual([
      'x = 2 · epoch 1, out',
    ])
    expect(run.fatesAt(run.timeline.frontier).get('c1@3900')?.fate).toBe('lost')
  })
})

describe('E4', () => {
  test('S2 is slow only where it has taken over, and the trouble lasts three times as long', () => {
    const [broken, mended] = [e4, applyVariant(e4, 'fixed')].map((scenario) => {
      const run = Run.create(scenario, protocol)
      run.timeline.advanceTo(run.plan.endsAt)
      const { nodes } = run.timeline.worldAt(run.timeline.momentAt(8_000_000))
      const slow = nodes.flatMap(({ state: now, slowUs }) => (slowUs > 0 ? [now.id] : []))
      return { slow, restoredMs: measuresAt(run, run.timeline.frontier)['timeToRestoreMs'] ?? 0 }
    })
    expect([broken?.slow, mended?.slow]).toEqual([['n2'], []])
    expect(broken?.restoredMs).toBeGreaterThan(3 * (mended?.restoredMs ?? 0))
  })
})

describe('E5', () => {
  const fixed = applyVariant(e5, 'fixed')

  /** So many rows of Ana's that S3 lacks, so many of Ben's that it then creates, and Ana looks for all that she had. */
  const rows = (lacks: number, creates: number): Scenario => ({
    ...e5,
    expect: [],
    workload: [
      { atMs: 500, client: 'c2', op: 'insert', value: 'Ben' },
      ...Array.from({ length: lacks }, (_, i) => ({
        atMs: 2000 + i,
        client: 'c1',
        op: 'insert',
        value: 'Ana',
      })),
      ...Array.from({ length: creates }, (_, i) => ({
        atMs: 7500 + i,
        client: 'c2',
        op: 'insert',
        value: 'Ben',
        to: 'n3',
      })),
      ...Array.from({ length: lacks }, (_, i) => ({
        atMs: 10_000 + i,
        client: 'c1',
        op: 'read',
        key: String(101 + i),
        to: 'n3',
      })),
    ],
  })

  test('ids given twice: the rows that S3 lacks or those that it creates, whichever are fewer', () => {
    for (let lacks = 0; lacks <= 5; lacks++) {
      for (let creates = 0; creates <= 5; creates++) {
        const { measures } = finished(rows(lacks, creates))
        const fewer = Math.min(lacks, creates)
        expect([measures['idsOwnedTwice'], measures['crossUserViews']], `${lacks}, ${creates}`).toEqual([fewer, fewer])
      }
    }
  })

  test('with delays that vary: broken on every seed, mended on the same seeds (1 to 20)', () => {
    for (const seed of Array.from({ length: 20 }, (_, i) => i + 1)) {
      const varied = (scenario: Scenario): Scenario => ({
        ...scenario,
        network: { delayMs: [150, 250], clientDelayMs: [150, 250] },
      })
      expect(finished(varied(e5), seed).measures, `seed ${seed}`).toMatchObject({
        idsOwnedTwice: 3,
        crossUserViews: 3,
      })
      expect(finished(varied(fixed), seed).measures, `seed ${seed}`).toMatchObject({
        idsOwnedTwice: 0,
        crossUserViews: 0,
        ackedLost: 0,
      })
    }
  })

  test('the price: no primary for as long as S1 and S2 are down, and none of Ben’s five rows', () => {
    expect(price(e5)).toMatchObject({ name: 'leaderlessMs', unit: 'ms' })
    const [broken, mended] = [finished(e5), finished(fixed)]
    expect(broken.measures['leaderlessMs']).toBeLessThan(2500)
    expect(mended.measures['leaderlessMs']).toBeGreaterThan(13_505 - 4505)
    const bens = ({ world }: typeof broken) =>
      world.operations.filter(({ client, calledAt }) => client === 'c2' && calledAt > 7_000_000)
    expect(bens(broken).map(({ outcome }) => outcome)).toEqual(Array(5).fill('ok'))
    expect(bens(mended).map(({ outcome }) => outcome)).toEqual(Array(5).fill('failed'))
  })

  test('each rule alone is not enough', () => {
    const twice = (scenario: Scenario, rulesOff: string[]) =>
      finished({ ...scenario, rulesOff }).measures['idsOwnedTwice']
    expect(twice(e5, ['majority-to-promote'])).toBe(3)
    expect(twice(applyVariant(e5, 'logs-compared'), ['up-to-date-log-wins'])).toBe(3)
  })

  test('the solution of the task does what the task asks for', () => {
    const { measures } = finished({ ...e5, script: e5.lesson?.solution ?? [] })
    expect(measures).toMatchObject({ idsOwnedTwice: 1, crossUserViews: 1 })
  })
})
