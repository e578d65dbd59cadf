import { describe, expect, test } from 'vitest'
import { raftTable, testCases } from '../../../testing/test-cases.ts'
import { read } from './store.ts'
import { Server, configOf, logOf } from './testing/server.ts'

/** A leader of `term` whose log and whose knowledge of the others' logs are as given. */
function leaderWith(terms: readonly number[], term: number, matchIndex: readonly number[], off: string[] = []): Server {
  const server = new Server({ size: matchIndex.length, term: term - 1, config: configOf({ off }) }).win()
  const nextIndex = matchIndex.map((match) => match + 1)
  server.state = {
    ...server.state,
    context: { ...server.context, log: logOf(terms), commitIndex: 0, matchIndex, nextIndex },
  }
  return server
}

/** The initial term and log of a server. Three of etcd's tables assume a log with the terms 1 and 2. */
const start = { term: 5, terms: [1, 3, 3] }
const etcdRows = (table: string) => raftTable(table).rows.map((row: object) => ({ term: 2, terms: [1, 2], ...row }))

// Figure 2, AppendEntries rule 2: the log must have an entry at prevIndex whose term is prevTerm.
testCases(
  '§5.3 a follower refuses entries that do not continue its log',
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
    const server = new Server({ term, terms })
    server.hear('n2', server.append(prevIndex, prevTerm, []))
    expect(server.sent('appendEntriesReply')).toMatchObject([{ success: !reject, index: prevIndex }])
  },
)

// Figure 2, AppendEntries rules 3 and 4. `entries` are terms.
testCases(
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
    const server = new Server({ term, terms })
    expect(server.hear('n2', server.append(prevIndex, prevTerm, entries)).terms).toEqual(result)
  },
)

// The leader's own copy counts toward the majority.
testCases(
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
  () => raftTable('ack_commit').rows,
  ({ size, peerAcks, committed }) => {
    const server = new Server({ size }).win().give({ type: 'heartbeatTimeout' })
    for (let peer = 0; peer < peerAcks; peer++) server.hear(`n${peer + 2}`, server.stored(1))
    expect(server.context.commitIndex).toBe(committed ? 1 : 0)
  },
)

// The new leader's no-op at index 4 is its first entry of the current term.
testCases(
  '§5.4.2 entries of older terms are committed only with an entry of the current term',
  [
    { ...start, ack: 3, commit: 0 },
    { ...start, ack: 4, commit: 4 },
  ],
  () => etcdRows('commit_current_term_only'),
  ({ term, terms, ack, commit }) => {
    const server = new Server({ size: 2, term, terms }).win()
    expect(server.terms).toEqual([...terms, term + 1])
    expect(server.hear('n2', server.stored(ack)).context.commitIndex).toBe(commit)
  },
)

// Figure 2, last rule for leaders: the highest N with matchIndex ≥ N on a majority and log[N].term = currentTerm.
testCases(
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
  () => raftTable('commit_index').rows.filter((row: { matchIndex: number[] }) => row.matchIndex.length > 1),
  ({ matchIndex, logTerms, currentTerm, commit }) => {
    const server = leaderWith(logTerms, currentTerm, matchIndex)
    // The last follower's acknowledgement makes the leader recompute its commit index.
    const before = [...matchIndex.slice(0, -1), 0]
    server.state = { ...server.state, context: { ...server.context, matchIndex: before } }
    server.hear(`n${matchIndex.length}`, server.stored(matchIndex.at(-1) ?? 0))
    expect(server.context.commitIndex).toBe(commit)
  },
)

describe('§5.3 a leader', () => {
  test('goes back by one entry for each refusal, and heeds each refusal once', () => {
    const server = new Server({ term: 3, terms: [1, 1, 2, 3] }).win()
    const refusal = (index: number) => ({ ...server.stored(index), success: false }) as never
    expect(server.hear('n2', refusal(4)).sent('appendEntries')).toMatchObject([{ prevLogIndex: 3, prevLogTerm: 2 }])
    expect(server.hear('n2', refusal(4)).sent('appendEntries')).toEqual([])
    expect(server.hear('n2', refusal(3)).sent('appendEntries')).toMatchObject([{ prevLogIndex: 2, prevLogTerm: 1 }])
  })

  test('never goes back for an answer of an earlier term', () => {
    const server = new Server({ term: 3, terms: [1, 1, 2, 3] }).win()
    server.hear('n2', { ...server.stored(4, 3), success: false } as never)
    expect(server.context.nextIndex).toEqual([5, 5, 5])
  })

  test('counts only what was acknowledged in its present term', () => {
    const server = new Server({ term: 1, terms: [1] }).win()
    expect(server.hear('n2', server.stored(2, 1)).context.commitIndex).toBe(0)
    expect(server.hear('n2', server.stored(2)).context.commitIndex).toBe(2)
  })

  test('sends at most 64 entries at once, and the next ones with the answer', () => {
    const server = new Server({ term: 1, terms: Array(150).fill(1) }).win()
    server.state = { ...server.state, context: { ...server.context, nextIndex: [152, 1, 151] } }
    server.give({ type: 'heartbeatTimeout' })
    expect(server.sent('appendEntries').map(({ entries }) => entries.length)).toEqual([64, 1])
    expect(server.hear('n2', server.stored(64)).sent('appendEntries')).toMatchObject([{ prevLogIndex: 64 }])
    expect(server.hear('n2', server.stored(128)).sent('appendEntries')).toMatchObject([{ prevLogIndex: 128 }])
    expect(server.hear('n2', server.stored(151)).sent('appendEntries')).toEqual([])
  })

  test('sends followers that stand at the same place one message', () => {
    const server = new Server({ size: 5 }).win()
    const [first, ...others] = server.give({ type: 'heartbeatTimeout' }).sent('appendEntries')
    expect(others.every((message) => message === first)).toBe(true)
  })
})

describe('§5.3 a follower', () => {
  test('commits what the leader committed, but nothing that this message did not reach', () => {
    const server = new Server({ term: 2, terms: [1, 1, 1] })
    server.hear('n2', server.append(1, 1, [1], 9))
    expect(server.context.commitIndex).toBe(2)
  })

  test('ignores what an older message no longer says', () => {
    const server = new Server({ term: 2, terms: [1] })
    server.hear('n2', server.append(1, 1, [2, 2, 2])).hear('n2', server.append(1, 1, [2]))
    expect(server.terms).toEqual([1, 2, 2, 2])
    expect(server.sent('appendEntriesReply')).toMatchObject([{ success: true, index: 2 }])
  })

  test('stores entries on disk before it acknowledges them', () => {
    const server = new Server({ term: 1 }).hear('n2', new Server({ term: 1 }).append(0, 0, [1]))
    expect(server.effects.map(({ type }) => type)).toEqual(['persist', 'startTimer', 'send', 'note'])
    expect(server.context.disk.log).toBe(server.context.log)
  })

  test('answers a heartbeat that says nothing new without writing or telling anything', () => {
    const server = new Server({ term: 1 }).hear('n2', new Server({ term: 1 }).append(0, 0, []))
    const { context } = server
    server.hear('n2', server.append(0, 0, []))
    expect(server.effects.map(({ type }) => type)).toEqual(['startTimer', 'send'])
    expect({ ...server.context, heardAt: 0 }).toEqual({ ...context, heardAt: 0 })
  })
})

describe('rules that are off', () => {
  const off = (rule: string, more = {}) => ({ config: configOf({ off: [rule] }), ...more })

  test('vote-is-durable, log-is-durable: nothing of it is on disk', () => {
    const voter = new Server(off('vote-is-durable'))
    voter.hear('n2', { type: 'requestVote', term: 1, lastLogIndex: 0, lastLogTerm: 0, preVote: false })
    expect([voter.context.votedFor, voter.context.disk]).toMatchObject(['n2', { currentTerm: 0, votedFor: null }])
    const follower = new Server(off('log-is-durable', { term: 1 }))
    follower.hear('n2', follower.append(0, 0, [1]))
    expect([follower.context.log.length, follower.context.disk.log.length]).toEqual([1, 0])
  })

  test('step-down-on-higher-term: a leader takes the newer number and leads on', () => {
    const server = new Server(off('step-down-on-higher-term')).win()
    server.hear('n3', { ...server.append(0, 0, []), term: 5 })
    expect([server.role, server.context.currentTerm]).toEqual(['leader', 5])
  })

  test('majority-to-commit: a leader commits what it has written itself', () => {
    expect(new Server(off('majority-to-commit')).win().context.commitIndex).toBe(1)
  })

  test('majority-to-commit: what a newer leader erases leaves the state machine too', () => {
    const server = new Server(off('majority-to-commit')).win()
    server.ask('c1', 'a', 'write', 'x', 1, 1).ask('c1', 'b', 'write', 'x', 2, 2)
    expect(read(server.context.store, 'x')).toBe(2)
    server.hear('n2', { ...server.append(2, 1, [2]), term: 2 })
    expect([server.terms, server.context.commitIndex]).toEqual([[1, 1, 2], 2])
    expect(read(server.context.store, 'x')).toBe(1)
  })

  test('noop-on-election, count-only-current-term: copies of an older entry are enough', () => {
    const config = configOf({ off: ['noop-on-election', 'count-only-current-term'] })
    const server = new Server({ config, term: 1, terms: [1] }).win()
    expect(server.terms).toEqual([1])
    expect(server.hear('n2', server.stored(1)).context.commitIndex).toBe(1)
  })

  test('consistency-check: entries are taken as they come', () => {
    const server = new Server(off('consistency-check', { term: 2, terms: [1] }))
    expect(server.hear('n2', server.append(4, 1, [2])).terms).toEqual([1, 2])
    expect(server.sent('appendEntriesReply')).toMatchObject([{ success: true, index: 5 }])
  })
})
