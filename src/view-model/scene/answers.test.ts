import { expect, test } from 'vitest'
import { loadScenario } from '../../content/scenario-registry.ts'
import { msToMicros } from '../../core/engine/protocol.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { Run } from '../../runtime/run.ts'
import { answersOf } from './answers.ts'
import { partingOf } from './links.ts'
import { looksOf } from './nodes.ts'
import { onStage } from './visibility.ts'

async function played(id: string, change: Partial<Scenario>, atMs?: number) {
  const { beats: _, ...scenario } = { ...(await loadScenario(id)), ...change }
  const { plan, timeline } = Run.create(scenario, await loadProtocolFor(scenario))
  const at = msToMicros(atMs ?? scenario.endMs)
  timeline.advanceTo(at)
  const world = timeline.worldAt(timeline.momentAt(at))
  return { plan, world, answers: answersOf(world, timeline.trace, plan), checksum: timeline.checksum() }
}

const dinner: Partial<Scenario> = {
  clients: [{ id: 'c1' }],
  script: [{ atMs: 2000, do: 'crash', node: 'S1' }],
  endMs: 9000,
  workload: [
    { atMs: 300, client: 'c1', op: 'write', key: 'dinner', value: 'seven', to: 'S1' },
    { atMs: 1000, client: 'c1', op: 'read', key: 'dinner', to: 'S1' },
    { atMs: 1500, client: 'c1', op: 'write', key: 'dinner', value: 'eight', to: 'S1' },
    { atMs: 2500, client: 'c1', op: 'read', key: 'dinner', to: 'S1' },
  ],
}

test('an answer is there once it has arrived, and stays until the next question has ended', async () => {
  const at = async (ms: number) => (await played('D2', dinner, ms)).answers
  const seven = { client: 'c1', what: 'dinner = seven', said: 'said S1', isGiven: true, isQuestion: true }
  expect(await at(1000)).toEqual([])
  expect(await at(1400)).toEqual([seven])
  expect(await at(2501)).toEqual([seven])
  expect(await at(9000)).toMatchObject([{ what: 'read dinner', said: 'no answer', isGiven: false }])
})

test('what a client has put together from several answers is the word of no one server', async () => {
  const { answers } = await played('A13', { script: [] })
  expect(new Set(answers.map(({ said }) => said))).toEqual(new Set(['']))
})

test('a question whose answer has no value was answered OK', async () => {
  expect((await played('K7', {})).answers).toMatchObject([{ what: 'show sum → OK', said: 'said Boss' }])
})

test('other requests are answered beside their client only where the scenario has words for that', async () => {
  expect((await played('J1', {})).answers).toEqual([])
  const { answers } = await played('J1', { stage: { answers: { order: 'seat {answer}' } } })
  expect(answers.map(({ what }) => what)).toEqual(Array.from({ length: 6 }, () => 'seat 1'))
})

test('where somebody is covered, no crack tells that it is cut off', async () => {
  const sidesOf = async (covered: readonly string[]) => {
    const { plan, world } = await played('E3', { stage: { covered } }, 5600)
    return partingOf(onStage(world, plan), plan).sides.length
  }
  expect([await sidesOf([]), await sidesOf(['n1'])]).toEqual([2, 0])
})

test('a scenario renames roles, shows right clocks and leaves somebody out, and its run stays the same', async () => {
  const stage = { roles: { primary: 'leader', replica: '' }, clocks: true, without: ['n3'] }
  const { plan, world, checksum } = await played('E3', { stage }, 1000)
  const looks = looksOf(onStage(world, plan), plan.protocol, (id) => id, new Map(), stage)
  const servers = looks.filter(({ client }) => !client)
  expect(servers.map(({ id, label }) => [id, label])).toEqual([
    ['n1', 'leader'],
    ['n2', ''],
  ])
  expect(looks.filter(({ clock }) => clock)).toEqual(servers)
  expect(checksum).toBe((await played('E3', {}, 1000)).checksum)
})
