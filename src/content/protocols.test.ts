import { describe, expect, it } from 'vitest'
import { getNodeCollections } from '../core/engine/testing/collection-items.ts'
import { loadProtocol, protocolIds } from './protocol-registry.ts'
import { createCheckerSuite } from '../core/checkers/checker-suite.ts'
import type { NodeState, Protocol } from '../core/engine/protocol.ts'
import { createPlan } from '../core/engine/plan.ts'
import type { Plan } from '../core/engine/plan.ts'
import { Simulation } from '../core/engine/simulation.ts'
import { Timeline } from '../core/engine/timeline.ts'
import { engineNotes, type TraceEvent } from '../core/engine/trace.ts'
import { clusterScenario } from './protocols/testing/scenario-builders.ts'
import { createRandomScenario } from './protocols/testing/random-faults.ts'
import { knobName } from '../view-model/scene/intervention-labels.ts'
import { isPlain } from '../view-model/scene/requests.ts'

/** What every protocol must do, by being in its folder. That its switches switch something: see `switches.test.ts`. */

const protocols = await Promise.all(protocolIds.map(loadProtocol))

describe.each(protocols.map((protocol) => [protocol.id, protocol] as const))('%s', (id, protocol) => {
  it('is registered under the id that it declares', async () => {
    expect(await loadProtocol(id)).toBe(protocol)
  })

  it('whom a request names is asked, unless clients choose by themselves', () => {
    const asks = protocol.operations.filter((operation) => operation.by === 'client' && isPlain(operation))
    const settings = Object.entries(protocol.knobs).flatMap(([name, knob]) =>
      knob.kind === 'choice' ? knob.choices.map((choice) => ({ [name]: choice })) : [],
    )
    const wrong = [{}, ...settings].filter((knobs) => {
      const plans = asks.flatMap(({ op }) =>
        ['n1', 'n2', 'n3'].map((to) => {
          const workload = [{ atMs: 50, client: 'c1', op, key: 'n1', value: 1, to }]
          return createPlan(clusterScenario(protocol, { clients: 1, knobs, workload, endMs: 51 }), protocol)
        }),
      )
      const [first] = plans
      const areObeyed = plans.every((plan) => askedIn(plan).join() === plan.workload[0]?.to)
      return first && areObeyed === (protocol.clientsPickServer?.(first.config) ?? false)
    })
    expect(wrong).toEqual([])
  })

  it('a setting that somebody changes is told by its name, without what there is to choose from', () => {
    const told = Object.values(protocol.knobs).map((knob) => ({ knob, name: knobName(knob) }))
    const isTold = ({ knob, name }: (typeof told)[number]) =>
      name !== '' &&
      name.length <= 80 &&
      // What one may choose stands after the name, if at all.
      (knob.kind !== 'choice' || knob.choices.every((choice) => !name.includes(`(${choice})`)))
    expect(told.filter((each) => !isTold(each)).map(({ name }) => name)).toEqual([])
  })

  it.each([1, 2])('seed %i: checkpoint and replay give what a straight run gives', (seed) => {
    const plan = createPlan(createRandomScenario(protocol, seed), protocol)
    const { reducers: folds } = createCheckerSuite(protocol)
    const timeline = new Timeline(plan, folds)
    timeline.advanceTo(plan.endsAt)
    for (const share of [0.9, 0.15, 0.6, 0.61, 0.3]) {
      const at = Math.round(plan.endsAt * share)
      const straight = new Simulation(plan, { reducers: folds })
      straight.runTo(at)
      const moment = timeline.momentAt(at)
      expect(timeline.worldAt(moment)).toEqual(straight.world())
      expect(folds.map((fold) => timeline.reducerStateAt(fold, moment))).toEqual(
        folds.map((fold) => straight.getReducerState(fold)),
      )
    }
    const forked = timeline.fork(Math.round(plan.endsAt / 2), plan.script)
    forked.advanceTo(plan.endsAt)
    expect(forked.worldAt(forked.frontier)).toEqual(timeline.worldAt(timeline.frontier))
    expect(forked.checksum()).toBe(timeline.checksum())
  })

  it('what its nodes are and show is aligned, named, and survives a round trip through JSON', () => {
    const counts = [1, 2].flatMap((seed) => {
      const simulation = new Simulation(createPlan(createRandomScenario(protocol, seed), protocol))
      return Array.from({ length: 16 }, (_, i) => {
        simulation.runTo(250_000 * (i + 1))
        return simulation.world().nodes.map(({ state: now, disk }) => {
          const state = { context: now.context, disk: disk ?? null }
          expect(JSON.parse(JSON.stringify(state))).toStrictEqual(state)
          return marksOn(protocol, now)
        })
      }).flat()
    })
    expect(counts.some((count) => count > 0)).toBe(true)
  })

  it('every note has words, and gives what its words ask for', () => {
    const lacking = new Set<string>()
    for (let seed = 1; seed <= 10; seed++) {
      const trace: TraceEvent[] = []
      const plan = createPlan(createRandomScenario(protocol, seed), protocol)
      new Simulation(plan, { trace }).runTo(plan.endsAt)
      for (const event of trace) {
        if (event.kind !== 'note' || engineNotes.some((note) => note === event.note)) continue
        const asked = [...(protocol.noteTemplates[event.note] ?? '{words}').matchAll(/\{(\w+)\}/g)].map(
          ([, name]) => name ?? '',
        )
        const known = ['node', ...Object.keys(event.values)]
        for (const name of asked) if (!known.includes(name)) lacking.add(`${event.note}: ${name}`)
      }
    }
    expect([...lacking]).toEqual([])
  })
})

/** To whom the client has sent something. */
function askedIn(plan: Plan): readonly string[] {
  const trace: TraceEvent[] = []
  new Simulation(plan, { trace }).runTo(plan.endsAt)
  return trace.flatMap((event) => (event.kind === 'send' && event.node === 'c1' ? event.birth.to : []))
}

/** How many there are; of things one a column. */
function marksOn(protocol: Protocol, now: NodeState): number {
  const marks = protocol.visuals?.(now) ?? []
  const keys = marks.map(({ key }) => key)
  expect(new Set(keys).size).toBe(keys.length)
  for (const { name, items: things } of getNodeCollections(protocol, now)) {
    const columns = things.map(({ at }) => at).filter((at) => at !== undefined)
    expect(new Set(columns).size).toBe(columns.length)
    expect([name, ...columns]).not.toContain('')
    const indexes = columns.filter((at) => typeof at === 'number')
    expect(indexes).toEqual(indexes.toSorted((a, b) => a - b))
  }
  expect(JSON.parse(JSON.stringify(marks))).toStrictEqual(marks)
  return marks.length
}
