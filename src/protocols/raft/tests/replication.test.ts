import { describe, expect, test } from 'vitest'
import { readEtcdRaftTestTable, testOwnAndThirdPartyCases } from '#testing/third-party-cases.ts'
import { readStateMachineKey } from '../key-value-store.ts'
import { ServerHarness, createTestConfig, createLogWithTerms } from './server-harness.ts'

/** The initial term and log of a server. Three of etcd's tables assume a log with the terms 1 and 2. */
const start = { term: 5, terms: [1, 3, 3] }
const etcdRows = (table: string) =>
  readEtcdRaftTestTable(table).rows.map((row: object) => ({ term: 2, terms: [1, 2], ...row }))

// Figure 2, AppendEntries rule 2: the log must have an entry at prevIndex whose term is prevTerm.
testOwnAndThirdPartyCases(
  '§5.3 a follower rejects AppendEntries if the previous entry does not match',
  [
    { ...start, prevIndex: 0, prevTerm: 0, reject: false },
    { ...start, prevIndex: 2, prevTerm: 3, reject: false },
    { ...start, prevIndex: 3, prevTerm: 3, reject: false },
    { ...start, prevIndex: 2, prevTerm: 2, reject: true },
    { ...start, prevIndex: 3, prevTerm: 4, reject: true },
    { ...start, prevIndex: 4, prevTerm: 3, reject: true },
  ],
  () => etcdRows('append_check'),
  ({ term, terms, prevTerm, prevIndex, reject }) => {
    const server = new ServerHarness({ term, terms })
    server.receive('n2', server.appendEntries(prevIndex, prevTerm, []))
    expect(server.sent('appendEntriesReply')).toMatchObject([{ success: !reject, index: prevIndex }])
  },
)

// Figure 2, AppendEntries rules 3 and 4. `entries` are terms.
testOwnAndThirdPartyCases(
  '§5.3 a follower truncates its log at a conflicting entry, and only there',
  [
    { ...start, prevIndex: 3, prevTerm: 3, entries: [5, 5], result: [1, 3, 3, 5, 5] },
    { ...start, prevIndex: 1, prevTerm: 1, entries: [3], result: [1, 3, 3] },
    { ...start, prevIndex: 1, prevTerm: 1, entries: [], result: [1, 3, 3] },
    { ...start, prevIndex: 1, prevTerm: 1, entries: [2], result: [1, 2] },
    { ...start, prevIndex: 1, prevTerm: 1, entries: [3, 4, 5], result: [1, 3, 4, 5] },
    { ...start, prevIndex: 0, prevTerm: 0, entries: [5], result: [5] },
  ],
  () =>
    etcdRows('append_conflict').map((row: { entries: [index: number, term: number][] }) => ({
      ...row,
      entries: row.entries.map(([, term]) => term),
    })),
  ({ term, terms, prevIndex, prevTerm, entries, result }) => {
    const server = new ServerHarness({ term, terms })
    expect(server.receive('n2', server.appendEntries(prevIndex, prevTerm, entries)).terms).toEqual(result)
  },
)

// The leader's own copy counts toward the majority.
testOwnAndThirdPartyCases(
  '§5.3 an entry is committed once a majority stores it',
  [
    { size: 1, peerAcks: 0, committed: true },
    { size: 2, peerAcks: 0, committed: false },
    { size: 2, peerAcks: 1, committed: true },
    { size: 4, peerAcks: 1, committed: false },
    { size: 4, peerAcks: 2, committed: true },
    { size: 7, peerAcks: 2, committed: false },
    { size: 7, peerAcks: 3, committed: true },
  ],
  () => readEtcdRaftTestTable('ack_commit').rows,
  ({ size, peerAcks, committed }) => {
    const server = new ServerHarness({ size }).winElection().dispatch({ type: 'heartbeatTimeout' })
    for (let peer = 0; peer < peerAcks; peer++) server.receive(`n${peer + 2}`, server.successReply(1))
    expect(server.context.commitIndex).toBe(committed ? 1 : 0)
  },
)

// The new leader's no-op at index 4 is its first entry of the current term.
testOwnAndThirdPartyCases(
  '§5.4.2 entries of older terms are committed only with an entry of the current term',
  [
    { ...start, ack: 3, commit: 0 },
    { ...start, ack: 4, commit: 4 },
  ],
  () => etcdRows('commit_current_term_only'),
  ({ term, terms, ack, commit }) => {
    const server = new ServerHarness({ size: 2, term, terms }).winElection()
    expect(server.terms).toEqual([...terms, term + 1])
    expect(server.receive('n2', server.successReply(ack)).context.commitIndex).toBe(commit)
  },
)

// Figure 2, last rule for leaders: the highest N with matchIndex ≥ N on a majority and log[N].term = currentTerm.
testOwnAndThirdPartyCases(
  '§5.3, §5.4.2 the commit index follows from the match indexes',
  [
    { matchIndex: [4, 1, 3], logTerms: [2, 4, 4, 4], currentTerm: 4, commit: 3 },
    { matchIndex: [4, 0, 1], logTerms: [2, 4, 4, 4], currentTerm: 4, commit: 0 },
    { matchIndex: [4, 4, 1, 2], logTerms: [2, 4, 4, 4], currentTerm: 4, commit: 2 },
    { matchIndex: [4, 4, 0, 2, 3], logTerms: [2, 4, 4, 4], currentTerm: 4, commit: 3 },
    { matchIndex: [4, 4, 3, 3, 3], logTerms: [2, 2, 3, 4], currentTerm: 4, commit: 0 },
    { matchIndex: [4, 4, 0, 0, 4], logTerms: [2, 2, 3, 4], currentTerm: 4, commit: 4 },
  ],
  // A single server gets no acknowledgements, so this test cannot run those rows.
  () => readEtcdRaftTestTable('commit_index').rows.filter((row: { matchIndex: number[] }) => row.matchIndex.length > 1),
  ({ matchIndex, logTerms, currentTerm, commit }) => {
    const server = new ServerHarness({ size: matchIndex.length, term: currentTerm - 1 }).winElection()
    // The last follower's acknowledgement is still missing. It makes the leader recompute its commit index.
    const progress = { matchIndex: [...matchIndex.slice(0, -1), 0], nextIndex: matchIndex.map((match) => match + 1) }
    const context = { ...server.context, ...progress, log: createLogWithTerms(logTerms), commitIndex: 0 }
    server.state = { ...server.state, context }
    server.receive(`n${matchIndex.length}`, server.successReply(matchIndex.at(-1) ?? 0))
    expect(server.context.commitIndex).toBe(commit)
  },
)

describe('§5.3 a leader', () => {
  test('decrements nextIndex once per rejection and ignores a duplicated rejection', () => {
    const server = new ServerHarness({ term: 3, terms: [1, 1, 2, 3] }).winElection()
    const reject = (index: number) =>
      server.receive('n2', { ...server.successReply(index), success: false } as never).sent('appendEntries')
    expect(reject(4)).toMatchObject([{ prevLogIndex: 3, prevLogTerm: 2 }])
    expect(reject(4)).toEqual([])
    expect(reject(3)).toMatchObject([{ prevLogIndex: 2, prevLogTerm: 1 }])
  })

  test('ignores a rejection from an earlier term', () => {
    const server = new ServerHarness({ term: 3, terms: [1, 1, 2, 3] }).winElection()
    server.receive('n2', { ...server.successReply(4, 3), success: false } as never)
    expect(server.context.nextIndex).toEqual([5, 5, 5])
  })

  test('ignores an acknowledgement from an earlier term', () => {
    const server = new ServerHarness({ term: 1, terms: [1] }).winElection()
    expect(server.receive('n2', server.successReply(2, 1)).context.commitIndex).toBe(0)
    expect(server.receive('n2', server.successReply(2)).context.commitIndex).toBe(2)
  })

  test('sends at most 64 entries per message, and the next batch after the reply', () => {
    const server = new ServerHarness({ term: 1, terms: Array(150).fill(1) }).winElection()
    server.state = { ...server.state, context: { ...server.context, nextIndex: [152, 1, 151] } }
    server.dispatch({ type: 'heartbeatTimeout' })
    expect(server.sent('appendEntries').map(({ entries }) => entries.length)).toEqual([64, 1])
    expect(server.receive('n2', server.successReply(64)).sent('appendEntries')).toMatchObject([{ prevLogIndex: 64 }])
    expect(server.receive('n2', server.successReply(128)).sent('appendEntries')).toMatchObject([{ prevLogIndex: 128 }])
    expect(server.receive('n2', server.successReply(151)).sent('appendEntries')).toEqual([])
  })

  test('shares one message among followers with the same nextIndex', () => {
    const server = new ServerHarness({ size: 5 }).winElection()
    const [first, ...others] = server.dispatch({ type: 'heartbeatTimeout' }).sent('appendEntries')
    expect(others.every((message) => message === first)).toBe(true)
  })
})

describe('§5.3 a follower', () => {
  test('limits commitIndex to the index of the last new entry', () => {
    const server = new ServerHarness({ term: 2, terms: [1, 1, 1] })
    server.receive('n2', server.appendEntries(1, 1, [1], 9))
    expect(server.context.commitIndex).toBe(2)
  })

  test('does not truncate its log on a reordered, older AppendEntries', () => {
    const server = new ServerHarness({ term: 2, terms: [1] })
    server.receive('n2', server.appendEntries(1, 1, [2, 2, 2])).receive('n2', server.appendEntries(1, 1, [2]))
    expect(server.terms).toEqual([1, 2, 2, 2])
    expect(server.sent('appendEntriesReply')).toMatchObject([{ success: true, index: 2 }])
  })

  test('persists entries before it acknowledges them', () => {
    const server = new ServerHarness({ term: 1 })
    server.receive('n2', server.appendEntries(0, 0, [1]))
    expect(server.effects.map(({ type }) => type)).toEqual(['persist', 'startTimer', 'send', 'note'])
    expect(server.context.disk.log).toBe(server.context.log)
  })

  test('replies to an empty heartbeat without a disk write or a note', () => {
    const server = new ServerHarness({ term: 1 }).heartbeatFrom('n2')
    const { context } = server
    expect(server.heartbeatFrom('n2').effects.map(({ type }) => type)).toEqual(['startTimer', 'send'])
    expect({ ...server.context, lastHeardAt: 0 }).toEqual({ ...context, lastHeardAt: 0 })
  })
})

describe('with a safety rule off', () => {
  const withRuleOff = (rule: string, options = {}) => ({ config: createTestConfig({ off: [rule] }), ...options })

  test('vote-is-durable, log-is-durable: the vote and the log are not persisted', () => {
    const voter = new ServerHarness(withRuleOff('vote-is-durable'))
    voter.receive('n2', { type: 'requestVote', term: 1, lastLogIndex: 0, lastLogTerm: 0, preVote: false })
    expect([voter.context.votedFor, voter.context.disk]).toMatchObject(['n2', { currentTerm: 0, votedFor: null }])
    const follower = new ServerHarness(withRuleOff('log-is-durable', { term: 1 }))
    follower.receive('n2', follower.appendEntries(0, 0, [1]))
    expect([follower.context.log.length, follower.context.disk.log.length]).toEqual([1, 0])
  })

  test('step-down-on-higher-term: a leader adopts the higher term and stays leader', () => {
    const server = new ServerHarness(withRuleOff('step-down-on-higher-term')).winElection()
    server.receive('n3', { ...server.appendEntries(0, 0, []), term: 5 })
    expect([server.role, server.context.currentTerm]).toEqual(['leader', 5])
  })

  test('majority-to-commit: a leader commits without acknowledgements', () => {
    expect(new ServerHarness(withRuleOff('majority-to-commit')).winElection().context.commitIndex).toBe(1)
  })

  test('majority-to-commit: truncating applied entries rolls back the state machine', () => {
    const server = new ServerHarness(withRuleOff('majority-to-commit')).winElection()
    server.request('c1', 'a', 'write', 'x', 1, 1).request('c1', 'b', 'write', 'x', 2, 2)
    expect(readStateMachineKey(server.context.stateMachine, 'x')).toBe(2)
    server.receive('n2', { ...server.appendEntries(2, 1, [2]), term: 2 })
    expect([server.terms, server.context.commitIndex]).toEqual([[1, 1, 2], 2])
    expect(readStateMachineKey(server.context.stateMachine, 'x')).toBe(1)
  })

  test('noop-on-election, count-only-current-term: commits an old entry by counting replicas', () => {
    const config = createTestConfig({ off: ['noop-on-election', 'count-only-current-term'] })
    const server = new ServerHarness({ config, term: 1, terms: [1] }).winElection()
    expect(server.terms).toEqual([1])
    expect(server.receive('n2', server.successReply(1)).context.commitIndex).toBe(1)
  })

  test('consistency-check: a follower appends entries despite a gap', () => {
    const server = new ServerHarness(withRuleOff('consistency-check', { term: 2, terms: [1] }))
    expect(server.receive('n2', server.appendEntries(4, 1, [2])).terms).toEqual([1, 2])
    expect(server.sent('appendEntriesReply')).toMatchObject([{ success: true, index: 5 }])
  })
})

test('once the log is durable again, a new commit index makes a follower write the entries that it has', () => {
  const server = new ServerHarness({ term: 1, config: createTestConfig({ off: ['log-is-durable'] }) })
  server.receive('n2', server.appendEntries(0, 0, [1]))
  server.config = createTestConfig()
  expect(server.receive('n2', server.appendEntries(1, 1, [])).context.disk.log.length).toBe(0)
  expect(server.receive('n2', server.appendEntries(1, 1, [], 1)).context.disk.log.length).toBe(1)
})

test('a leader ignores a reply that acknowledges entries beyond its log', () => {
  const leader = new ServerHarness().winElection()
  leader.receive('n2', leader.successReply(3))
  leader.request('c1', 'w1', 'write', 'x', 1, 1)
  expect(leader.context).toMatchObject({ commitIndex: 0, matchIndex: [2, 0, 0] })
})
