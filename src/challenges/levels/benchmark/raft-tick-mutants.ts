import type { BenchmarkMutant } from './mutant.ts'

export const raftTickMutants: readonly BenchmarkMutant[] = [
  // S1 and S2 both pass PreVote and become candidates of term 1. S3 votes for S1, restarts and votes for S2.
  // S4 votes for S1 and S5 for S2, so term 1 has two leaders.
  {
    id: 'vote-in-memory',
    challenge: 11,
    description: 'The term is durable, but the vote is kept only in memory.',
    source: 'Raft paper, Figure 2',
    changes: [{ every: 'disk.vote', by: 'state.vote' }],
  },
  // S1 acknowledges X and crashes before the followers learn that X is committed. S2 is elected, and its no-op is
  // delayed. Two heartbeat responses confirm a read, which S2 answers without X.
  {
    id: 'read-before-first-commit',
    challenge: 11,
    description: 'A new leader serves ReadIndex reads before it has committed an entry of its term.',
    source: 'https://github.com/etcd-io/etcd/issues/7331',
    changes: [['  if (termAt(state.committed) !== disk.term) return\n', '']],
  },
  // S1 is isolated with two uncommitted writes at indexes 5 and 6. S2 commits its no-op and Y at those indexes.
  // After the partition heals, a heartbeat reaches S1 before any append, and S1 commits its own writes.
  {
    id: 'heartbeat-commits-unmatched-entries',
    challenge: 11,
    description: 'A heartbeat carries the commit index without limiting it to the match index of the follower.',
    source: 'etcd raft.go, the comment in sendHeartbeat',
    changes: [
      ['Math.min(state.progress[peer].match, state.committed)', 'state.committed'],
      ['commitTo(m.commit)', 'commitTo(Math.min(m.commit, lastIndex()))'],
    ],
  },
  // S1 and S2 both get pre-votes from S3 and S4, and become candidates of term 1. S3 and S4 vote for S2.
  // S1 counts the late pre-votes of S2 and S5 as votes, so term 1 has two leaders.
  {
    id: 'pre-vote-counted-as-vote',
    challenge: 11,
    description: 'A candidate counts a late pre-vote for its term as a vote.',
    source: 'etcd raft.go, the comment in stepCandidate',
    changes: [
      [
        '  preVoteResp(m, from) {\n',
        "  preVoteResp(m, from) {\n    if (state.role === 'candidate' && m.term === disk.term) return steps.voteResp(m, from)\n",
      ],
    ],
  },
  // S3, S4 and S5 miss some heartbeats, and S5 passes PreVote and enters term 2. S3 and S4 get a heartbeat from S1
  // before the vote requests, and ignore them. S5 now drops every message from S1, so its log never catches up.
  {
    id: 'lower-term-dropped-silently',
    challenge: 11,
    description: 'A server does not respond to lower terms, so leader stickiness leaves it stuck in a higher term.',
    source: 'https://github.com/etcd-io/etcd/issues/8501',
    changes: [["    if (['app', 'heartbeat', 'preVote'].includes(m.kind)) post(from, 'newTerm')\n", '']],
  },
  // Two heartbeat responses to S1 are delayed, and S1 is paused. S2 is elected and acknowledges X.
  // S1 resumes, gets a read and then the two old responses, and answers without X.
  {
    id: 'old-heartbeat-confirms-read',
    challenge: 11,
    description: 'Any heartbeat response confirms the pending reads, even one that was sent before they arrived.',
    source: 'https://github.com/etcd-io/etcd/issues/20418',
    changes: [['progress.readSeq = Math.max(progress.readSeq, m.readSeq)', 'progress.readSeq = state.readSeq']],
  },
  // S1 replicates indexes 2 to 5 only to S2. S3 is the leader of term 2 and truncates them. S1 wins term 3 and appends
  // Z at index 4. S4's response and S2's old match index commit Z. S2, S3 and S5 then elect a leader without Z.
  {
    id: 'match-survives-reelection',
    challenge: 11,
    description: 'A leader that is elected again keeps the match indexes of its earlier term.',
    source: 'Raft paper, Figure 2',
    changes: [['{ match: 0, next', '{ match: state.progress[peer]?.match ?? 0, next']],
  },
  // S1 sends X and then Y without waiting. The appends of Y are lost. The responses for X make S1 acknowledge Y.
  // S1 crashes, and the next leader does not have Y.
  {
    id: 'match-from-optimistic-next',
    challenge: 11,
    description: 'The leader derives the match index from the optimistic next index.',
    source: 'Students’ Guide to Raft, “Term confusion”',
    changes: [['progress.match = m.index\n', 'progress.match = Math.max(m.index, progress.next - 1)\n']],
  },
  // The message that forwards X is duplicated, so the log has X twice. The leader applies X once, but S2 applies it
  // twice. S2 is elected later, and a read returns X twice.
  {
    id: 'only-leader-records-ids',
    challenge: 12,
    description: 'Only the leader records the ids of applied requests.',
    source: 'Raft thesis, §6.3',
    changes: [['  state.appliedIds[id] = true\n', "  if (state.role === 'leader') state.appliedIds[id] = true\n"]],
  },
  // S1 and S2 are candidates of term 1. S1 wins with S3 and S4, and S5 votes for S2. S3 gets a heartbeat from S1,
  // but not the no-op. S3 then grants S2's delayed request, so term 1 has two leaders.
  {
    id: 'vote-cleared-in-same-term',
    challenge: 11,
    description: 'A server clears its vote whenever it becomes a follower, even if the term is unchanged.',
    source: 'Colin Scott, “Fuzzing Raft for Fun and Publication”',
    changes: [['if (term > disk.term) disk.vote = null', 'disk.vote = null']],
  },
  // S5 is isolated while S1 commits X. The partition heals, and clients send no more writes.
  // S5 gets only heartbeats, so its log never catches up.
  {
    id: 'lost-append-not-resent',
    challenge: 11,
    description: 'The leader does not resend a lost append until a client sends another write.',
    changes: [['    if (progress.match < lastIndex()) sendAppend(from)\n', '']],
  },
  // S1 and S2 are candidates of term 1. S1 grants S2's request and remains a candidate.
  // S2 wins with S1 and S3, and S1 wins with S4 and S5.
  {
    id: 'own-vote-not-recorded',
    challenge: 11,
    description: 'A candidate counts its own vote but does not record it.',
    changes: [['  disk.vote = me\n', '  disk.vote = null\n']],
  },
]
