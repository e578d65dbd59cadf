import { describe, expect, test } from 'vitest'
import type { OpSpec } from '../core/engine/scenario.ts'
import { toProgramFields } from '../core/engine/user-program.ts'
import { protocol as raft } from '../content/protocols/raft/protocol.ts'
import { clusterScenario } from '../content/protocols/testing/scenario-builders.ts'
import { loadProtocolFor } from '../content/protocol-registry.ts'
import { finish } from './verdicts.ts'

/** Runs a program on one server. A request is an operation and its value. */
async function verdictsOf(text: string, ...requests: readonly (readonly [string, number?])[]) {
  const workload = requests.map(([op, value], i): OpSpec => ({
    atMs: 100 * (i + 1),
    op,
    to: 'n1',
    key: 'x',
    ...(value !== undefined && { value }),
  }))
  const scenario = clusterScenario(raft, toProgramFields(text), { nodes: 1, workload, endMs: 2000 })
  const { verdicts } = finish(scenario, await loadProtocolFor(scenario))
  return {
    broken: verdicts.filter(({ holds }) => holds === false).map(({ check }) => check),
    of: (check: string) => verdicts.find((each) => each.check === check),
  }
}

describe('no-duplicate-effects in a program', () => {
  const CHECK = 'no-duplicate-effects'
  const list = (stored: string, applied: string) => `
    disk = { log: [], done: 0, list: [] }
    holds('log', 'done')
    serve('append', (r) => { disk.done = disk.log.push(${stored}); disk.list.push(${applied}); reply(r) })
    serve('read', (r) => reply(r, disk.list))`

  test('holds if a request is stored twice and read once', async () => {
    const { broken, of } = await verdictsOf(list('r, r', 'r.value'), ['append', 5], ['read'])
    expect([broken, of(CHECK)?.holds]).toEqual([[], true])
  })

  test('is undecided if a request is stored twice and never read', async () => {
    const { of } = await verdictsOf(list('r, r', 'r.value'), ['append', 5])
    expect(of(CHECK)).toMatchObject({ holds: null, lacksData: true })
  })

  test.each(['r', 'r, r'])('fails if a read returns a value twice (the log has %s)', async (stored) => {
    const { of } = await verdictsOf(list(stored, 'r.value, r.value'), ['append', 5], ['read'])
    expect(of(CHECK)).toMatchObject({ holds: false, why: expect.stringContaining('its value 2 times') })
  })

  test('holds if two requests append the same value', async () => {
    const { of } = await verdictsOf(list('r', 'r.value'), ['append', 5], ['append', 5], ['read'])
    expect(of(CHECK)?.holds).toBe(true)
  })
})

describe('a program that serves add and calls holds()', () => {
  const reading = (answer: string) =>
    verdictsOf(
      `disk = { adds: [] }
      holds('adds')
      serve('add', (r) => { disk.adds.push(r); reply(r) })
      serve('read', (r) => reply(r, ${answer}))`,
      ['read'],
      ['add', 2],
      ['add', 3],
      ['read'],
    )

  test('is not checked as a set if reads return numbers', async () => {
    const { broken, of } = await reading('disk.adds.reduce((sum, { value }) => sum + value, 0)')
    expect(broken).toEqual([])
    expect(of('linearizable')).toMatchObject({ holds: null, why: expect.stringContaining('counts-add-up') })
    expect(of('acked-writes-survive')?.holds).toBe(true)
  })

  test('is checked as a set if reads return lists', async () => {
    expect((await reading('disk.adds.map(({ value }) => value)')).of('linearizable')?.holds).toBe(true)
    expect((await reading('[]')).broken).toContain('linearizable')
  })
})
