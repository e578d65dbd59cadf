import { describe, expect, test } from 'vitest'
import { finish } from '../../../runtime/verdicts.ts'
import { protocol } from './protocol.ts'
import { append, campaign, raft } from './testing/cluster.ts'
import { Server, configOf } from './testing/server.ts'
import type { Rpc } from './definitions.ts'

/** Ongaro's thesis, chapter 4. */

const list = (ids: string) => ids.split(' ')

/** A leader's list of members, which follows the entry at `prevLogIndex`. */
const listed = (ids: string, prevLogIndex: number, term: number): Rpc => ({
  type: 'appendEntries',
  term,
  prevLogIndex,
  prevLogTerm: prevLogIndex === 0 ? 0 : 1,
  entries: [{ term, command: null, members: list(ids) }],
  leaderCommit: 0,
  sentAt: 0,
})

describe('§4.1 a server uses the latest configuration in its log', () => {
  test('from the moment it stores it, committed or not', () => {
    const server = new Server({ term: 1, terms: [1] }).hear('n2', listed('n1 n2 n3 n4', 1, 1))
    expect(server.context.members).toEqual(list('n1 n2 n3 n4'))
    expect(server.context.commitIndex).toBe(0)
    expect(server.campaign().sent('requestVote')).toHaveLength(3)
  })

  test('and the one before, if another leader overwrites it', () => {
    const server = new Server({ term: 1, terms: [1] }).hear('n2', listed('n1 n2 n3 n4', 1, 1))
    server.hear('n3', { ...server.append(1, 1, [2]), term: 2 })
    expect(server.terms).toEqual([1, 2])
    expect(server.context.members).toEqual(list('n1 n2 n3'))
  })

  test('who is not in it does not stand for election', () => {
    const server = new Server({ term: 1, terms: [1] }).hear('n2', listed('n2 n3', 1, 1)).campaign()
    expect([server.role, server.context.currentTerm]).toEqual(['follower', 1])
  })
})

describe('§4.1 a leader changes one server at a time', () => {
  /** Its no-op is committed. */
  const leader = () => {
    const server = new Server().win()
    return server.hear('n2', server.stored(1))
  }

  test('the next one once the last change is committed', () => {
    const server = leader().reconfigure('n1 n2 n3 n4 n5')
    expect(server.context.members).toEqual(list('n1 n2 n3 n4'))
    // Two of four are no majority.
    expect(server.hear('n4', server.stored(2)).context.members).toEqual(list('n1 n2 n3 n4'))
    expect(server.hear('n2', server.stored(2)).context.members).toEqual(list('n1 n2 n3 n4 n5'))
    expect(server.terms).toEqual([1, 1, 1])
  })

  test('not before an entry of its own term is committed', () => {
    const server = new Server().win().reconfigure('n1 n2 n3 n4')
    expect(server.context.members).toEqual(list('n1 n2 n3'))
    expect(server.hear('n2', server.stored(1)).context.members).toEqual(list('n1 n2 n3 n4'))
  })

  test('who joins comes before who leaves', () => {
    const server = leader().reconfigure('n1 n2 n4')
    expect(server.context.members).toEqual(list('n1 n2 n3 n4'))
    server.hear('n2', server.stored(2)).hear('n3', server.stored(2))
    expect(server.context.members).toEqual(list('n1 n2 n4'))
  })

  test('a new server gets the log from its first entry on', () => {
    const sent = leader().reconfigure('n1 n2 n3 n4').sent('appendEntries').at(-1)
    expect(sent).toMatchObject({ prevLogIndex: 0, entries: [{ term: 1 }, { members: list('n1 n2 n3 n4') }] })
  })

  test('with `one-at-a-time` off, all at once', () => {
    const server = new Server({ config: configOf({ off: ['one-at-a-time'] }) }).win()
    expect(server.reconfigure('n1 n2 n3 n4 n5').context.members).toEqual(list('n1 n2 n3 n4 n5'))
  })
})

test('§4.2.2 a leader does not remove itself', () => {
  const server = new Server().win().reconfigure('n2 n3')
  expect(server.context.members).toEqual(list('n1 n2 n3'))
  expect(server.notes()).toEqual(['leaderMustStay'])
})

test('only a leader changes the members', () => {
  const server = new Server().reconfigure('n1 n2 n3 n4')
  expect(server.context.members).toEqual(list('n1 n2 n3'))
  expect(server.notes()).toEqual(['reconfigureRefused'])
})

test('three become five, and then one, while a client writes', () => {
  const disk = { term: 1, log: [{ term: 1, members: list('n1 n2 n3') }] }
  const scenario = raft({
    nodes: list('n1 n2 n3 n4 n5').map((id) => ({ id, disk })),
    script: [
      campaign(10, 'n1'),
      { atMs: 300, do: 'op', node: 'n1', op: 'reconfigure', value: 'n1 n2 n3 n4 n5' },
      { atMs: 900, do: 'op', node: 'n1', op: 'reconfigure', value: 'n1' },
    ],
    workload: [append(0, 'x', { atMs: 100, every: 100, untilMs: 2000 })],
    endMs: 4000,
  })
  const { verdicts, measures } = finish(scenario, protocol)
  expect(verdicts.filter(({ holds }) => holds === false)).toEqual([])
  expect(measures).toMatchObject({ ok: 19, failed: 0, unknown: 0, entriesWithoutClient: 7, termsSeen: 2 })
})

test('a new machine takes the place of an old one: it belongs to nothing before it is named, and the old one lacks nothing after', () => {
  const scenario = raft({
    nodes: 3,
    knobs: { preVote: true },
    script: [
      campaign(10, 'n1'),
      { atMs: 300, do: 'add', node: 'n4' },
      { atMs: 900, do: 'op', node: 'n1', op: 'reconfigure', value: 'n1 n2 n4' },
    ],
    workload: [append(0, 'x', { atMs: 100, every: 100, untilMs: 2000 })],
    endMs: 4000,
  })
  const { verdicts, measures, world } = finish(scenario, protocol)
  expect(verdicts.filter(({ holds }) => holds === false)).toEqual([])
  expect(verdicts.find(({ check }) => check === 'replicas-converge')?.holds).toBe(true)
  expect(measures).toMatchObject({ ok: 19, failed: 0, unknown: 0, termsSeen: 1 })
  expect(world.nodes.map(({ state: now }) => protocol.view(now).label)).toContain('follower T1')
})
