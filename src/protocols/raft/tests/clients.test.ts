import { describe, expect, test } from 'vitest'
import type { Value } from '#engine/simulator/protocol.ts'
import { readEtcdRaftTestTable, testOwnAndThirdPartyCases } from '#testing/third-party-cases.ts'
import { readStateMachineKey } from '../key-value-store.ts'
import { simulateFollowerAck, createTestLeader, ServerHarness, createTestConfig } from './server-harness.ts'

describe('§8 clients', () => {
  test('responds to a request only once its entry is committed', () => {
    const server = createTestLeader().request('c1', 'a', 'write', 'x', 1, 1)
    expect([server.sent('response'), server.sent('appendEntries').length]).toEqual([[], 2])
    expect(simulateFollowerAck(server).sent('response')).toEqual([{ type: 'response', id: 'a', outcome: 'ok' }])
    expect(readStateMachineKey(server.context.stateMachine, 'x')).toBe(1)
  })

  test('a follower redirects to the leader, if it knows one', () => {
    const server = new ServerHarness({ term: 1 }).request('c1', 'a', 'write', 'x', 1, 1)
    expect(server.sent('redirect')).toEqual([{ type: 'redirect', id: 'a' }])
    server.receive('n2', server.appendEntries(0, 0, [])).request('c1', 'a', 'write', 'x', 1, 1)
    expect(server.sent('redirect')).toEqual([{ type: 'redirect', id: 'a', leader: 'n2' }])
  })

  test('supports registers, lists and compare-and-set', () => {
    const server = createTestLeader()
    const execute = (id: string, op: string, key: string, value: Value, serial: number) =>
      simulateFollowerAck(server.request('c1', id, op, key, value, serial)).sent('response')[0]
    expect(execute('a', 'append', 'l', 1, 1)).toMatchObject({ outcome: 'ok' })
    expect(execute('b', 'append', 'l', 2, 2)).toMatchObject({ outcome: 'ok' })
    expect(execute('c', 'read', 'l', null, 3)).toMatchObject({ outcome: 'ok', value: [1, 2] })
    expect(execute('d', 'cas', 'x', [null, 5], 4)).toMatchObject({ outcome: 'ok' })
    expect(execute('e', 'cas', 'x', [4, 6], 5)).toMatchObject({ outcome: 'ok', value: false })
    expect(execute('f', 'read', 'x', null, 6)).toMatchObject({ value: 5 })
    expect(execute('g', 'read', 'nobody', null, 7)).toMatchObject({ value: null })
  })

  test("a new leader responds only to a client's latest inherited command", () => {
    const server = new ServerHarness({ term: 1, terms: [1] })
    const write = { client: 'c1', session: 's', op: 'write', key: 'x' }
    const entries = [1, 2, 3].map((serial) => ({
      term: 1,
      command: { ...write, id: `a${serial}`, serial, value: serial },
    }))
    server.receive('n2', { ...server.appendEntries(1, 1, []), entries } as never).winElection()
    expect(simulateFollowerAck(server).sent('response')).toEqual([{ type: 'response', id: 'a3', outcome: 'ok' }])
  })
})

describe('thesis §6.3 sessions', () => {
  test('responds immediately to a retry of an applied command', () => {
    const server = simulateFollowerAck(createTestLeader().request('c1', 'a', 'append', 'l', 1, 1))
    server.request('c1', 'a', 'append', 'l', 1, 1)
    expect(server.sent('response')).toEqual([{ type: 'response', id: 'a', outcome: 'ok' }])
    expect(server.context.log.length).toBe(2)
  })

  test('applies a command once even if a retry appends it twice', () => {
    const server = createTestLeader().request('c1', 'a', 'append', 'l', 1, 1).request('c1', 'a', 'append', 'l', 1, 1)
    expect(simulateFollowerAck(server).sent('response')).toHaveLength(1)
    expect([server.context.log.length, readStateMachineKey(server.context.stateMachine, 'l')]).toEqual([3, [1]])
    expect(server.notes()).toContain('appliedOnce')
  })

  test("ignores a request older than the session's last response", () => {
    const server = simulateFollowerAck(createTestLeader().request('c1', 'b', 'append', 'l', 1, 2))
    expect(server.request('c1', 'a', 'append', 'l', 0, 1).effects).toEqual([])
  })

  test("skips a command that reaches the log after the session's next command", () => {
    const server = createTestLeader().request('c1', 'b', 'append', 'l', 2, 2).request('c1', 'a', 'append', 'l', 1, 1)
    expect(simulateFollowerAck(server).sent('response')).toEqual([{ type: 'response', id: 'b', outcome: 'ok' }])
    expect(readStateMachineKey(server.context.stateMachine, 'l')).toEqual([2])
  })

  test('applies a retried command twice with apply-once off', () => {
    const server = createTestLeader('log', ['apply-once'])
    simulateFollowerAck(
      simulateFollowerAck(server.request('c1', 'a', 'append', 'l', 1, 1)).request('c1', 'a', 'append', 'l', 1, 1),
    )
    expect(readStateMachineKey(server.context.stateMachine, 'l')).toEqual([1, 1])
    expect(server.notes()).toContain('appliedAgain')
  })
})

describe('thesis §6.4 reads', () => {
  const read = (server: ServerHarness) => server.request('c1', 'r', 'read', 'x', null, 1)

  test('log: appends a read as a log entry', () => {
    expect(read(createTestLeader('log')).context.log.length).toBe(2)
  })

  test('readIndex: waits for a majority to acknowledge a heartbeat sent after the read', () => {
    const server = createTestLeader('readIndex')
    expect([read(server.at(5000)).sent('response'), server.sent('appendEntries').length]).toEqual([[], 2])
    expect(server.receive('n2', { ...server.successReply(1), sentAt: 4999 } as never).sent('response')).toEqual([])
    expect(server.receive('n2', server.successReply(1)).sent('response')).toMatchObject([{ id: 'r', value: null }])
  })

  test('readIndex: waits until an entry of the current term is committed', () => {
    const config = createTestConfig({ readMode: 'readIndex' })
    const server = new ServerHarness({ term: 1, terms: [1], config }).winElection()
    read(server).receive('n2', server.successReply(1))
    expect([server.sent('response'), server.context.pendingReads.length]).toEqual([[], 1])
    expect(server.receive('n2', server.successReply(2)).sent('response')).toMatchObject([{ id: 'r' }])
  })

  test('lease: responds immediately only within the minimum election timeout of an ack', () => {
    const server = createTestLeader('lease')
    expect(read(server.at(149_999)).sent('response')).toHaveLength(1)
    expect(read(server.at(150_000)).sent('response')).toHaveLength(0)
    expect(server.receive('n3', server.successReply(1)).sent('response')).toHaveLength(1)
  })

  test('local: responds immediately without contacting a majority', () => {
    const server = createTestLeader('local')
    expect(read(server.at(1_000_000_000)).sent('response')).toHaveLength(1)
  })

  test('a leader that steps down rejects its pending reads', () => {
    const server = createTestLeader('readIndex')
    expect(read(server.at(1000)).sent('response')).toEqual([])
    server.receive('n2', { ...server.appendEntries(1, 1, []), term: 9 })
    expect(server.sent('redirect')).toEqual([{ type: 'redirect', id: 'r' }])
  })

  // Thesis §6.4: the read index is the commit index. The no-op and each write add one to it; a read adds nothing.
  testOwnAndThirdPartyCases(
    'the read index covers the no-op and all committed writes',
    [{ writes: [0, 3, 0, 2], indexes: [1, 4, 4, 6] }],
    () => {
      const rows: { proposals_before: number; readIndex: number }[] = readEtcdRaftTestTable('read_index').rows
      return [{ writes: rows.map((row) => row.proposals_before), indexes: rows.map((row) => row.readIndex) }]
    },
    ({ writes, indexes }) => {
      const server = createTestLeader('readIndex')
      for (const [round, count] of writes.entries()) {
        for (let i = 0; i < count; i++) {
          simulateFollowerAck(server.request('c1', `w${round}-${i}`, 'write', 'x', i, round * 100 + i + 1))
        }
        server.mono += 1000
        simulateFollowerAck(server.request('c2', `r${round}`, 'read', 'x', null, round + 1))
        const confirmed = server.effects.find(
          ({ type, params }) => type === 'note' && 'note' in params && params.note === 'readConfirmed',
        )
        expect(confirmed).toMatchObject({ params: { values: { index: indexes[round] } } })
      }
    },
  )
})
