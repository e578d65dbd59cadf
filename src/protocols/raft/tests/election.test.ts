import { describe, expect, test } from 'vitest'
import { readEtcdRaftTestTable, testOwnAndThirdPartyCases } from '#testing/third-party-cases.ts'
import { ServerHarness, createTestConfig } from './server-harness.ts'

const requestVote = (from: string, term: number, lastLogTerm = 0, lastLogIndex = 0, preVote = false) =>
  [from, { type: 'requestVote', term, lastLogIndex, lastLogTerm, preVote }] as const

/** Sends n2's pre-vote request for term 2, and returns the replies. */
const askPreVote = (server: ServerHarness, lastLogTerm = 0, lastLogIndex = 0) =>
  server.receive(...requestVote('n2', 2, lastLogTerm, lastLogIndex, true)).sent('requestVoteReply')

// `yes` and `no` count the other servers. A candidate also votes for itself, and gives up once it cannot get a majority.
testOwnAndThirdPartyCases(
  '§5.2 an election of one round ends as leader, follower or candidate',
  [
    { size: 1, yes: 0, no: 0, state: 'leader' },
    { size: 2, yes: 0, no: 0, state: 'candidate' },
    { size: 2, yes: 1, no: 0, state: 'leader' },
    { size: 4, yes: 1, no: 1, state: 'candidate' },
    { size: 4, yes: 2, no: 1, state: 'leader' },
    { size: 4, yes: 1, no: 2, state: 'follower' },
    { size: 7, yes: 2, no: 3, state: 'candidate' },
    { size: 7, yes: 3, no: 3, state: 'leader' },
    { size: 7, yes: 2, no: 4, state: 'follower' },
  ],
  () => readEtcdRaftTestTable('election_one_round').rows,
  ({ size, yes, no, state }) => {
    const server = new ServerHarness({ size }).campaign()
    for (let i = 0; i < yes; i++) server.receive(`n${i + 2}`, server.voteReply(true, 1))
    for (let i = 0; i < no; i++) server.receive(`n${size - i}`, server.voteReply(false, 1))
    expect([server.role, server.context.currentTerm]).toEqual([state, 1])
  },
)

// Figure 2: the vote is granted if votedFor is null or is this candidate.
testOwnAndThirdPartyCases(
  '§5.2 a follower votes for at most one candidate per term',
  [
    { votedFor: null, candidate: 4, reject: false },
    { votedFor: 4, candidate: 4, reject: false },
    { votedFor: 5, candidate: 4, reject: true },
    { votedFor: 1, candidate: 4, reject: true },
  ],
  () => readEtcdRaftTestTable('follower_vote_once').rows,
  ({ votedFor, candidate, reject }) => {
    const server = new ServerHarness({ size: 5, term: 1, vote: votedFor === null ? null : `n${votedFor}` })
    server.receive(...requestVote(`n${candidate}`, 1))
    expect(server.sent('requestVoteReply')).toMatchObject([{ granted: !reject, term: 1 }])
  },
)

// The later last term wins. If the last terms are equal, the longer log wins.
testOwnAndThirdPartyCases(
  '§5.4.1 a voter rejects a candidate whose log is less up-to-date than its own',
  [
    { voterTerms: [], candLastTerm: 0, candLastIndex: 0, reject: false },
    { voterTerms: [1, 2, 2], candLastTerm: 0, candLastIndex: 0, reject: true },
    { voterTerms: [1, 2, 2], candLastTerm: 1, candLastIndex: 9, reject: true },
    { voterTerms: [1, 2, 2], candLastTerm: 2, candLastIndex: 2, reject: true },
    { voterTerms: [1, 2, 2], candLastTerm: 2, candLastIndex: 3, reject: false },
    { voterTerms: [1, 2, 2], candLastTerm: 2, candLastIndex: 4, reject: false },
    { voterTerms: [1, 1, 1, 1], candLastTerm: 2, candLastIndex: 2, reject: false },
  ],
  () => readEtcdRaftTestTable('voter_up_to_date').rows,
  ({ voterTerms, candLastTerm, candLastIndex, reject }) => {
    const server = new ServerHarness({ terms: voterTerms })
    server.receive(...requestVote('n2', 3, candLastTerm, candLastIndex))
    expect(server.sent('requestVoteReply')).toMatchObject([{ granted: !reject, term: 3 }])
  },
)

describe('§5.1 terms', () => {
  test.each(['follower', 'candidate', 'leader'] as const)('a %s that sees a higher term becomes a follower', (role) => {
    const server = new ServerHarness({ term: 1, terms: [1] })
    if (role === 'candidate') server.campaign()
    if (role === 'leader') server.winElection()
    expect(server.role).toBe(role)
    server.receive(...requestVote('n3', 7, 6, 9))
    expect([server.role, server.context.currentTerm, server.context.votedFor]).toEqual(['follower', 7, 'n3'])
  })

  test('rejects a vote request from a stale term and returns the current term', () => {
    const server = new ServerHarness({ term: 4 }).receive(...requestVote('n2', 3))
    expect(server.sent('requestVoteReply')).toMatchObject([{ granted: false, term: 4 }])
    expect(server.notes()).toContain('oldTermRefused')
  })

  test('the denial of an earlier term’s request does not count against the current election', () => {
    const voter = new ServerHarness({ term: 2 }).receive(...requestVote('n2', 1))
    const candidate = new ServerHarness({ term: 1 }).campaign()
    for (const denial of voter.sent('requestVoteReply')) candidate.receive('n2', denial).receive('n3', denial)
    expect(candidate.receive('n2', candidate.voteReply(true)).role).toBe('leader')
  })

  test('ignores a vote from an earlier term', () => {
    const server = new ServerHarness({ term: 1 }).campaign()
    expect(server.receive('n2', server.voteReply(true, 1)).role).toBe('candidate')
  })
})

describe('§5.2 elections', () => {
  test('a candidate increments its term, votes for itself and sends RequestVote to all', () => {
    const server = new ServerHarness({ size: 5, term: 2, terms: [1, 2] }).campaign()
    expect(server.context).toMatchObject({ currentTerm: 3, votedFor: 'n1' })
    expect(server.sent('requestVote')).toHaveLength(4)
    expect(server.sent('requestVote')[0]).toMatchObject({ term: 3, lastLogIndex: 2, lastLogTerm: 2 })
  })

  test('counts a duplicated vote once', () => {
    const server = new ServerHarness({ size: 5 }).campaign()
    server.receive('n2', server.voteReply(true)).receive('n2', server.voteReply(true))
    expect(server.role).toBe('candidate')
  })

  test('a candidate follows a leader of its own term but not of an earlier term', () => {
    const server = new ServerHarness({ term: 1 }).campaign()
    server.receive('n2', { ...server.appendEntries(0, 0, []), term: 1 })
    expect(server.role).toBe('candidate')
    server.receive('n2', server.appendEntries(0, 0, []))
    expect([server.role, server.context.leader]).toEqual(['follower', 'n2'])
  })

  test('a split vote leads to a new election in the next term', () => {
    const server = new ServerHarness().campaign().campaign()
    expect([server.role, server.context.currentTerm]).toEqual(['candidate', 2])
    expect(server.notes()).toContain('noMajority')
  })

  test('persists currentTerm and votedFor before replying', () => {
    const server = new ServerHarness().receive(...requestVote('n2', 1))
    expect(server.effects.map(({ type }) => type)).toEqual(['persist', 'startTimer', 'send', 'note'])
    expect(server.effects[0]).toMatchObject({ params: { disk: { currentTerm: 1, votedFor: 'n2' } } })
  })

  test('does not write to disk if no persistent state changed', () => {
    const server = new ServerHarness({ term: 1, vote: 'n2' }).receive(...requestVote('n2', 1))
    expect(server.effects.some(({ type }) => type === 'persist')).toBe(false)
  })
})

describe('thesis §9.6 pre-vote', () => {
  const config = createTestConfig({ preVote: true })

  test('increments the term only after a majority grants the pre-vote', () => {
    const server = new ServerHarness({ config, size: 3 }).campaign()
    expect([server.role, server.context.currentTerm]).toEqual(['preCandidate', 0])
    expect(server.sent('requestVote')[0]).toMatchObject({ term: 1, preVote: true })
    server.receive('n2', { type: 'requestVoteReply', term: 1, granted: true, preVote: true })
    expect([server.role, server.context.currentTerm, server.context.votedFor]).toEqual(['candidate', 1, 'n1'])
  })

  test('returns to follower if a majority rejects the pre-vote', () => {
    const server = new ServerHarness({ config }).campaign()
    const no = { type: 'requestVoteReply', term: 0, granted: false, preVote: true } as const
    expect(server.receive('n2', no).receive('n3', no).role).toBe('follower')
  })

  test('granting a pre-vote changes neither currentTerm nor votedFor', () => {
    const server = new ServerHarness({ config }).receive(...requestVote('n2', 1, 0, 0, true))
    expect(server.sent('requestVoteReply')).toMatchObject([{ granted: true, preVote: true }])
    expect(server.context).toMatchObject({ currentTerm: 0, votedFor: null })
  })

  test('a follower in contact with the leader rejects a pre-vote', () => {
    const server = new ServerHarness({ config, term: 1 }).heartbeatFrom('n3')
    expect(askPreVote(server.at(100_000))).toMatchObject([{ granted: false }])
    expect(askPreVote(server.at(200_000))).toMatchObject([{ granted: true }])
  })

  test('a leader rejects a pre-vote', () => {
    expect(askPreVote(new ServerHarness().winElection(), 9, 9)).toMatchObject([{ granted: false }])
  })
})

describe('§6 leader stickiness, thesis §6.2', () => {
  const config = createTestConfig({ checkQuorum: true })

  test('ignores RequestVote within the minimum election timeout of hearing from a leader', () => {
    const server = new ServerHarness({ config, term: 1 }).heartbeatFrom('n3')
    server.at(149_000).receive(...requestVote('n2', 2))
    expect([server.sent('requestVoteReply'), server.context.currentTerm]).toEqual([[], 1])
    expect(
      server
        .at(150_000)
        .receive(...requestVote('n2', 2))
        .sent('requestVoteReply'),
    ).toMatchObject([{ granted: true }])
  })

  test('ignores RequestVote just after a restart', () => {
    const server = new ServerHarness({ config, term: 1 })
    expect(
      server
        .at(100_000)
        .receive(...requestVote('n2', 2))
        .sent('requestVoteReply'),
    ).toEqual([])
  })

  test('a leader steps down after the maximum election timeout without a majority', () => {
    const server = new ServerHarness({ config }).winElection()
    server.at(290_000).receive('n2', { ...server.successReply(1), sentAt: 100_000 } as never)
    expect(server.at(400_000).dispatch({ type: 'heartbeatTimeout' }).role).toBe('leader')
    expect(server.at(400_001).dispatch({ type: 'heartbeatTimeout' }).role).toBe('follower')
    expect(server.notes()).toContain('lostTouch')
  })

  test('without CheckQuorum an isolated leader never steps down', () => {
    const server = new ServerHarness().winElection()
    expect(server.at(1_000_000_000).dispatch({ type: 'heartbeatTimeout' }).role).toBe('leader')
  })
})
