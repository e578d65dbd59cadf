import { expect, test } from 'vitest'
import { protocol } from '../../../content/protocols/primary-backup/protocol.ts'
import { Run } from '../../../runtime/run.ts'
import { scenario } from '../../../content/scenarios/e3-write-concern.ts'
import { loadScenario } from '../../../content/scenario-registry.ts'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import { clashAt, gazeAt } from './conflict-line.ts'

const run = Run.create(scenario, protocol)
const clash = (of: Run, ms: number) => {
  of.timeline.advanceTo(ms * 1000)
  return clashAt(of, of.timeline.momentAt(ms * 1000))
}

test('the thread joins the two who have what cannot both be true, of the promise that broke last', () => {
  expect(clash(run, 5000)).toBeUndefined()
  expect(clash(run, 5600)).toEqual(['n1', 'n2'])
  // While the story tells of something else, nothing is red.
  expect(clash(run, 6100)).toBeUndefined()
  expect(clash(run, 9000)).toEqual(['c1', 'n1'])
})

test('where it leads to a client, what all servers store stays dark', () => {
  expect(gazeAt(['c1', 'n1'], run).stores).toBe(true)
  expect(gazeAt(['n1', 'n2'], run).stores).toBe(false)
})

test('in a run of one’s own it stays as long as something is broken', () => {
  const own = run.edit([...run.plan.script, { atMs: 100, do: 'skew', node: 'n1', offsetMs: 5 }])
  expect(clash(own, 6000)).toEqual(['n1', 'n2'])
  // S1 has stepped down: nothing joins it with S2 any more.
  expect(clash(own, 6100)).toBeUndefined()
})

/** A scenario as its script goes on with these lines. */
async function goneOn(id: string, ...lines: readonly Intervention[]): Promise<Run> {
  const { beats: _, ...story } = await loadScenario(id)
  return Run.create({ ...story, script: [...(story.script ?? []), ...lines] }, await loadProtocol(story.protocol))
}

test('it goes when one of the two lets go of what could not be true beside the other', async () => {
  const healed = await goneOn('C1', { atMs: 12_000, do: 'heal', all: true })
  expect(clash(healed, 11_900)).toEqual(['w2', 'spare'])
  expect(clash(healed, 13_000)).toBeUndefined()

  const objected = await goneOn('C5')
  expect(clash(objected, 2000)).toEqual(['n3', 'n5'])
  // By then S5 has objected to it, and S4 takes S1 for dead.
  expect(clash(objected, 6000)).toEqual(['n4', 'n1'])

  const withoutThem = ['n1', 'n2'].map((node) => ({ atMs: 1200, do: 'crash', node }) as const)
  const repaired = await goneOn('E9', ...withoutThem)
  expect(clash(repaired, 1100)).toEqual(['n2', 'n4'])
  expect(clash(repaired, 1500)).toBeUndefined()

  const begunAnew = await goneOn('J4', { atMs: 5000, do: 'op', node: 'n2', op: 'rejoin' })
  expect(clash(begunAnew, 4900)).toEqual(['n1', 'n2'])
  expect(clash(begunAnew, 6000)).toBeUndefined()
})

test('a second split brain has its thread, too', async () => {
  const own = await goneOn('E3', { atMs: 9000, do: 'partition', sides: [['n2'], ['n1', 'n3', 'c1']] })
  expect(clash(own, 5600)).toEqual(['n1', 'n2'])
  expect(clash(own, 8000)).toBeUndefined()
  expect(clash(own, 9600)).toEqual(['n2', 'n1'])
})
