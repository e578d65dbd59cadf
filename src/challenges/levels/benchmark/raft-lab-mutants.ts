import type { BenchmarkMutant } from './mutant.ts'

export const raftLabMutants: readonly BenchmarkMutant[] = [
  // The votes of S2 and S3 for S1 in term 1 are delayed. S1 and S5 start term 2, and S5 wins with S3 and S4.
  // S1 counts the old votes, so term 2 has two leaders.
  {
    id: 'stale-votes',
    challenge: 11,
    description: 'A candidate counts votes from its earlier terms.',
    source: 'Colin Scott, “Fuzzing Raft for Fun and Publication”',
    changes: [["state.role !== 'candidate' || result.term !== disk.term", "state.role !== 'candidate'"]],
  },
  // S1 and S5 are candidates of term 1. S2's vote for S1 is duplicated, so S1 wins. S5 wins with S3 and S4.
  {
    id: 'duplicate-votes',
    challenge: 11,
    description: 'A candidate counts a duplicated vote twice.',
    source: 'Colin Scott, “Fuzzing Raft for Fun and Publication”',
    changes: [['!result.voteGranted || state.voters.includes(voter)', '!result.voteGranted']],
  },
  // S1 replicates X to S2. S5 wins term 2 and stores Y only locally. S1 wins term 3, replicates X to S3 and commits it.
  // S5 wins term 4 with S3 and S4, and commits Y at the same index.
  {
    id: 'commits-earlier-term',
    challenge: 11,
    description: 'The leader commits an entry of an earlier term by counting its replicas.',
    source: 'Raft paper, Figure 8',
    changes: [['replicas >= majority && disk.log[n].term === disk.term', 'replicas >= majority']],
  },
  // S1 commits X on S1, S2 and S3. A heartbeat from before X then reaches S2, which truncates X.
  // S1 crashes, and S2, S4 and S5 elect a leader without X.
  {
    id: 'always-truncates',
    challenge: 11,
    description: 'A follower truncates its log after the previous index even if no entry conflicts.',
    source: 'Students’ Guide to Raft, “The importance of details”',
    changes: [
      ['  let index = args.prevLogIndex\n', '  let index = args.prevLogIndex\n  disk.log.length = index + 1\n'],
    ],
  },
  // S1 is isolated with X at index 5, and S2 commits Y there. S3 is elected next, and the partition heals.
  // S3's first message to S1 has no entries and leaderCommit 5, so S1 commits X.
  {
    id: 'heartbeat-skips-check',
    challenge: 11,
    description: 'A follower skips the consistency check for an AppendEntries without entries.',
    source: 'Students’ Guide to Raft, “The importance of details”',
    changes: [
      ['const conflict = findConflict(args)', 'const conflict = args.entries.length > 0 && findConflict(args)'],
    ],
  },
  // S1 sends a heartbeat and then appends X. The messages with X are lost. Two replies to the heartbeat make S1
  // acknowledge X. S1 crashes, and the next leader does not have X.
  {
    id: 'match-from-current-log',
    challenge: 11,
    description: 'The leader sets matchIndex to the end of its log at the time of the reply.',
    source: 'Students’ Guide to Raft, “Term confusion”',
    changes: [['Math.max(state.matchIndex[peer], result.matchIndex)', 'lastLogIndex()']],
  },
  // S2's reply for index 6 of term 1 is delayed. S3 wins term 2 and replaces the log from index 5. S1 wins term 3 and
  // appends Z at index 6. The old reply and S4's reply commit Z. S2, S3 and S5 then elect a leader without Z.
  {
    id: 'stale-append-reply',
    challenge: 11,
    description: 'The leader accepts replies to the AppendEntries of its earlier terms.',
    source: 'Students’ Guide to Raft, “Term confusion”',
    changes: [["state.role !== 'leader' || result.requestTerm !== disk.term", "state.role !== 'leader'"]],
  },
  // S1 is isolated and appends the write X at index 5. S2 commits Y there. The partition heals before X's client
  // times out. S1 applies Y and acknowledges X, which no later read returns.
  {
    id: 'reappearing-index',
    challenge: 11,
    description:
      'A server replies to the request that waits for an index, even if another command was committed there.',
    source: 'Students’ Guide to Raft, “Re-appearing indices”',
    changes: [['if (request?.id !== command.id) continue', 'if (!request) continue']],
  },
  // S1 is isolated and appends three requests. S2 wins term 2 and commits Y. S1 later wins with its longer log,
  // and replaces Y.
  {
    id: 'longest-log-wins',
    challenge: 11,
    description: 'A voter compares only the lengths of the logs.',
    source: 'Students’ Guide to Raft, “Incorrect RPC handlers”',
    changes: [
      [
        'args.lastTerm === lastLogTerm() ? args.lastIndex >= lastLogIndex() : args.lastTerm > lastLogTerm()',
        'args.lastIndex >= lastLogIndex()',
      ],
    ],
  },
  // S1 commits X with S4 and S5, which then crash. S2 starts an election. S1 steps down, rejects S2 and has no timer.
  // S2 and S3 lack X and can never get S1's vote, so the three servers never elect a leader.
  {
    id: 'no-timer-after-step-down',
    challenge: 11,
    description: 'A leader that steps down does not start its election timer again.',
    changes: [["  if (state.role === 'leader') resetElectionTimer()\n", '']],
  },
  // The leader appends X, but its response and the client's retry are delayed. The client gives up and appends Y.
  // The retry then reaches the leader. The session has only Y's id, so a read returns X twice.
  {
    id: 'session-keeps-last-id',
    challenge: 12,
    description: 'A session remembers only the id of the latest request of its client.',
    source: 'Raft thesis, §6.3',
    changes: [['  session.push(id)\n', '  session[0] = id\n']],
  },
  // S1 is isolated and appends three requests. S4 wins term 2 and commits Y. S4 and S5 crash, and the partition heals.
  // S1 rejects the shorter logs of S2 and S3, which reject its older term, so no leader is elected.
  {
    id: 'term-and-length-both-required',
    challenge: 11,
    description: 'A voter requires both the last term and the length of the candidate’s log to be at least its own.',
    source: 'Raft paper, §5.4.1',
    changes: [
      [
        'args.lastTerm === lastLogTerm() ? args.lastIndex >= lastLogIndex() : args.lastTerm > lastLogTerm()',
        'args.lastTerm >= lastLogTerm() && args.lastIndex >= lastLogIndex()',
      ],
    ],
  },
]
