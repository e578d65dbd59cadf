import { describe, expect, it } from 'vitest'
import type { Protocol } from '../core/engine/protocol.ts'
import { msToMicros } from '../core/engine/protocol.ts'
import type { Intervention } from '../core/engine/interventions.ts'
import type { Scenario } from '../core/engine/scenario.ts'
import { counterProtocol, counterScenario } from '../core/engine/testing/counter-protocol.ts'
import { Run } from './run.ts'
import { finish, measuresAt, priceOf, refuseUnknownNames, verdictsAt } from './verdicts.ts'

const create = (change: Partial<Scenario> = {}, protocol: Protocol = counterProtocol): Run =>
  Run.create(counterScenario(change), protocol)

const crash: Intervention = { atMs: 300, do: 'crash', node: 'n1' }
const restart: Intervention = { atMs: 600, do: 'restart', node: 'n1' }

describe('what is said of a run', () => {
  it('is the same at the end of a recorded run and of a fast one', () => {
    const scenario = { script: [crash, restart] }
    const run = create(scenario)
    run.timeline.advanceTo(run.plan.endsAt)
    const { frontier } = run.timeline
    const fast = finish(counterScenario(scenario), counterProtocol)
    expect(verdictsAt(run, frontier)).toEqual(fast.verdicts)
    expect(measuresAt(run, frontier)).toEqual(fast.measures)
    expect(run.timeline.checksum()).toBe(fast.checksum)
    expect(run.timeline.worldAt(frontier)).toEqual(fast.world)
    expect(fast.measures).toMatchObject({
      ok: fast.world.operations.filter(({ outcome }) => outcome === 'ok').length,
    })
  })

  it('asks nothing about copies and histories of those who keep nothing for their clients', () => {
    const keepsNothing: Protocol = {
      ...counterProtocol,
      operations: counterProtocol.operations.map(({ op, label, by, takes }) => ({ op, label, by, takes })),
    }
    const said = finish(counterScenario({}), keepsNothing)
    expect(said.verdicts.map(({ check }) => check)).toEqual(counterProtocol.invariants.map(({ id }) => id))
    expect(said.measures).not.toHaveProperty('ackedLost')
    expect(finish(counterScenario({}), counterProtocol).measures).toHaveProperty('ackedLost')
  })

  it('goes back with the playhead: a violation is known from its event on', () => {
    const forgetful: Protocol = {
      ...counterProtocol,
      roles: {
        ...counterProtocol.roles,
        server: {
          ...counterProtocol.roles['server'],
          start: (boot: never) =>
            counterProtocol.roles['server']?.start({ ...(boot as object), disk: undefined } as never),
        } as never,
      },
    }
    const run = create({ script: [crash, restart] }, forgetful)
    run.timeline.advanceTo(run.plan.endsAt)
    const verdictAt = (ms: number) =>
      verdictsAt(run, run.timeline.momentAt(msToMicros(ms))).find(({ check }) => check === 'never-falls')
    expect(verdictAt(299)).toMatchObject({ holds: true })
    expect(verdictAt(1000)).toMatchObject({ holds: false, at: msToMicros(300), why: 'n1 fell from 3 to 0' })
    const trace = verdictAt(1000)?.evidence.trace ?? -1
    expect(run.timeline.trace[trace]).toMatchObject({ kind: 'script', at: msToMicros(300) })
    expect(verdictAt(299)).toMatchObject({ holds: true })
  })

  it('what nothing could have broken yet is not said to hold, nor asked where it never can', () => {
    const operations = [
      ...counterProtocol.operations,
      { op: 'look', label: 'Look', by: 'client', takes: [], semantics: 'read' } as const,
    ]
    const run = create({}, { ...counterProtocol, operations })
    run.timeline.advanceTo(run.plan.endsAt)
    const untestedAt = (ms: number) =>
      verdictsAt(run, run.timeline.momentAt(msToMicros(ms))).filter(({ isVacuous: isUntested }) => isUntested)
    expect(untestedAt(0).map(({ check }) => check)).toEqual(
      expect.arrayContaining(['no-duplicate-effects', 'no-ghosts', 'linearizable', 'monotonic-reads']),
    )
    const late = untestedAt(run.plan.scenario.endMs)
    expect(late.map(({ check }) => check)).not.toContain('no-duplicate-effects')
    expect(late.find(({ check }) => check === 'linearizable')).toMatchObject({
      holds: null,
      why: 'Nothing has been read that it could be judged by.',
    })
    const asked = finish(counterScenario({}), counterProtocol).verdicts.map(({ check }) => check)
    expect(asked).toContain('no-duplicate-effects')
    expect(asked).not.toContain('linearizable')
  })

  it('a check that throws says so itself; the others, the run and what came before go on', () => {
    const cannot = (what: string) => () => {
      throw new Error(`no ${what}`)
    }
    const [rises] = counterProtocol.invariants
    const faulty: Protocol = {
      ...counterProtocol,
      invariants: [
        ...counterProtocol.invariants,
        { id: 'throws-at-first', title: 'At first', start: cannot('start'), step: (h: unknown) => ({ state: h }) },
        {
          id: 'throws-later',
          title: 'Later',
          start: () => 0,
          step: (h: number, { at }) => (at < msToMicros(300) ? { state: h + 1 } : cannot('step')()),
        },
      ],
      metrics: [
        { id: 'stepless', unit: 'steps', start: () => 0, step: cannot('step'), value: () => 1 },
        {
          id: 'worthless',
          unit: 'steps',
          start: () => 0,
          step: (h: number) => h + 1,
          value: cannot('value'),
        },
      ],
      replica: (node) => (node.up === 'down' ? cannot('copies')() : counterProtocol.replica(node)),
    }
    const run = create({ script: [crash] }, faulty)
    run.timeline.advanceTo(run.plan.endsAt)
    const saidAt = (ms: number) => {
      const verdicts = verdictsAt(run, run.timeline.momentAt(msToMicros(ms)))
      return (id: string) => verdicts.find(({ check }) => check === id)
    }
    const early = saidAt(200)
    expect(early('throws-at-first')).toMatchObject({ holds: null, why: 'It could not be judged: no start.' })
    expect(early('throws-later')).toMatchObject({ holds: true })
    const late = saidAt(1000)
    expect(late('throws-later')).toMatchObject({
      title: 'Later',
      holds: null,
      why: 'It could not be judged: no step.',
    })
    expect(late('acked-writes-survive')).toMatchObject({ why: 'It could not be judged: no copies.' })
    expect(late(rises?.id ?? '')).toMatchObject({ holds: true })
    const { frontier } = run.timeline
    expect(run.fatesAt(frontier)).toEqual(new Map())
    const sound = finish(counterScenario({ script: [crash] }), counterProtocol)
    const { availability } = sound.measures
    expect(measuresAt(run, frontier)).toMatchObject({ stepless: null, worthless: null, availability })

    const fast = finish(counterScenario({ script: [crash] }), faulty)
    expect(fast.verdicts).toEqual(verdictsAt(run, frontier))
    expect(fast.checksum).toBe(sound.checksum)
  })

  it('tells the steps of one instant apart', () => {
    const run = create()
    run.timeline.advanceTo(run.plan.endsAt)
    const answered = run.timeline.trace.find(({ kind }) => kind === 'return')?.step ?? 0
    const { at } = run.timeline.momentOfStep(answered)
    const okAt = (step: number) => measuresAt(run, { at, step })['ok']
    expect([okAt(answered - 1), okAt(answered), okAt(answered - 1)]).toEqual([0, 1, 0])
  })

  it('expectations of unknown checks and measures are refused with their place', () => {
    const refuse = (change: Partial<Scenario>) => refuseUnknownNames(counterScenario(change), counterProtocol)
    expect(() => refuse({ expect: [{ check: 'linearisable', holds: true }] })).toThrow(
      /^expect\[0\]\.check: found "linearisable"; expected .*"no-duplicate-effects"/,
    )
    const variant = { id: 'fixed', title: 'Fixed', patch: {}, expect: [{ measure: 'lost' }] }
    expect(() => refuse({ variants: [variant] })).toThrow(/^variants\[0\]\.expect\[0\]\.measure: found "lost"/)
    expect(() => refuse({ variants: [{ ...variant, expect: [], price: { measure: 'cost' } }] })).toThrow(
      /^variants\[0\]\.price\.measure: found "cost"/,
    )
  })

  it('another seed is another run', () => {
    const scenario = counterScenario({ network: { delayMs: [1, 30] } })
    expect(finish(scenario, counterProtocol, 2).checksum).not.toBe(finish(scenario, counterProtocol, 1).checksum)
  })
})

describe('a price', () => {
  it('is a measure of both runs, or words', () => {
    const measure = { price: { measure: 'ackLatencyMs' } }
    expect(priceOf(measure, counterProtocol, { ackLatencyMs: 4 }, { ackLatencyMs: 24 })).toEqual({
      name: 'ackLatencyMs',
      unit: 'ms',
      broken: 4,
      fixed: 24,
    })
    expect(priceOf({ price: { words: 'Two more machines.' } }, counterProtocol, {}, {})).toEqual({
      words: 'Two more machines.',
    })
    expect(priceOf({}, counterProtocol, {}, {})).toBeUndefined()
  })
})
