import type { BenchmarkMutant } from './mutant.ts'

export const raftTickMutantSetD: readonly BenchmarkMutant[] = [
  // The votes of S2 and S3 for S1 in term 1 are delayed. S1 and S5 pass PreVote and start term 2.
  // S5 wins with S3 and S4. S1 counts the old votes, so term 2 has two leaders.
  {
    id: 'stale-votes',
    challenge: 11,
    description: 'A candidate counts votes from its earlier terms.',
    source: 'Colin Scott, “Fuzzing Raft for Fun and Publication”',
    changes: [['if (m.term < disk.term) {', "if (m.term < disk.term && m.kind !== 'voteResp') {"]],
  },
  // S1 is paused. S2 is elected and acknowledges X. S1 resumes and answers a read without X before it steps down.
  {
    id: 'check-quorum-as-lease',
    challenge: 11,
    description: 'The leader relies on CheckQuorum and answers reads without confirming its leadership.',
    source: 'Jepsen, “etcd and Consul” (2014)',
    changes: [['seq: ++state.readSeq })\n  broadcastHeartbeat()', 'seq: state.readSeq })\n  releaseReads()']],
  },
  // S1 is isolated with uncommitted writes at indexes 5 and 6. S2 commits its no-op and Y there. S3 is elected next.
  // S1 rejects S3's append after index 6, but uses its commit index and commits both writes.
  {
    id: 'rejected-append-commits',
    challenge: 11,
    description: 'A follower advances its commit index before the consistency check.',
    changes: [
      ['    if (termAt(m.index) !==', '    commitTo(Math.min(m.commit, lastIndex()))\n    if (termAt(m.index) !=='],
    ],
  },
  // S1 is elected, and its first append to S5 is lost. S5 responds to every heartbeat, so it starts no election.
  // S1 never sends it another append, so its log never catches up.
  {
    id: 'lost-probe-pauses-forever',
    challenge: 11,
    description: 'The leader sends one probe at a time, and a heartbeat response does not allow the next one.',
    changes: [
      [
        '  const index = progress.next - 1\n',
        '  if (progress.isPaused) return\n  progress.isPaused = progress.isProbing\n  const index = progress.next - 1\n',
      ],
      ['    if (m.index <= progress.match)', '    progress.isPaused = false\n    if (m.index <= progress.match)'],
    ],
  },
  // S1 acknowledges X with S2 and S3. S2 crashes before its next tick, and restarts without X.
  // S1 crashes, and S2, S4 and S5 elect a leader without X.
  {
    id: 'log-synced-periodically',
    challenge: 11,
    description: 'A server acknowledges entries immediately, but they become durable only at its next tick.',
    source: 'Raft thesis, §3.8',
    changes: [
      ['log: [] }', 'log: [], syncedLength: 0 }'],
      ["() => reset('follower'))", "() => {\n  disk.log.splice(disk.syncedLength)\n  reset('follower')\n})"],
      ['  state.elapsed++\n', '  disk.syncedLength = lastIndex()\n  state.elapsed++\n'],
    ],
  },
  // S1 acknowledges X with S2 and S3, and crashes before they learn that X is committed.
  // S5 has every entry before X, so they grant its pre-vote and vote requests. S5 is the leader without X.
  {
    id: 'voter-compares-committed-log',
    challenge: 11,
    description: 'A voter compares the candidate’s log with its last committed entry instead of its last entry.',
    changes: [
      ['const ownTerm = termAt(lastIndex())', 'const ownTerm = termAt(state.committed)'],
      ['index >= lastIndex()', 'index >= state.committed'],
    ],
  },
  // The message that forwards X is duplicated, and both copies reach the leader before it commits X.
  // Both entries are applied, and a read returns X twice.
  {
    id: 'duplicates-checked-only-on-propose',
    challenge: 12,
    description: 'The leader checks for a duplicate when a request arrives, and not when its entry is applied.',
    changes: [
      ['if (!state.appliedIds[id]) ', ''],
      [
        'function propose(request) {\n',
        'function propose(request) {\n  if (state.appliedIds[request.id]) return reply(request)\n',
      ],
    ],
  },
]

export const raftLabMutantSetD: readonly BenchmarkMutant[] = [
  // S1 and S2 are candidates of term 1. S3 votes for S1, restarts and votes for S2.
  // S4 votes for S1 and S5 for S2, so term 1 has two leaders.
  {
    id: 'vote-in-memory',
    challenge: 11,
    description: 'The term is durable, but the vote is kept only in memory.',
    source: 'Raft paper, Figure 2',
    changes: [
      ['votedFor: null, ', ''],
      ['state = {\n', 'state = {\n  votedFor: null,\n'],
      { every: 'disk.votedFor', by: 'state.votedFor' },
    ],
  },
  // S1's AppendEntries with X to S3 is delayed. S2 wins term 2 and commits Y at the same index with S3 and S4.
  // The old message then replaces Y on S3. S1, S3 and S5 elect a leader without Y.
  {
    id: 'stale-append-accepted',
    challenge: 11,
    description: 'A follower processes an AppendEntries of an earlier term.',
    source: 'Raft paper, Figure 2',
    changes: [
      [
        '  if (args.term < disk.term) return respond({ success: false, conflictTerm: null, conflictIndex: disk.log.length })\n',
        '',
      ],
    ],
  },
  // The AppendEntries with X at index 1 is duplicated, so S2 stores X at indexes 1 and 2.
  // S1 commits Y at index 2 in the same term. S2 finds no conflict and commits X there.
  {
    id: 'existing-entries-appended-again',
    challenge: 11,
    description: 'A follower appends every entry of a request, even if its log already has that entry.',
    source: 'Raft paper, Figure 2',
    changes: [['if (index > lastLogIndex()) disk.log.push(entry)', 'disk.log.push(entry)']],
  },
  // The leader S1 and S2 crash. The other three time out before they get each other's requests, and split the vote.
  // None of them has a timer, so they never elect a leader.
  {
    id: 'candidate-never-retries',
    challenge: 11,
    description: 'A candidate does not restart its election timer.',
    source: 'Raft paper, §5.2',
    changes: [['  state.voters = [me]\n  resetElectionTimer()\n', '  state.voters = [me]\n']],
  },
  // S1 replicates X to S2. S5 wins term 2 and stores Y only locally. S1 wins term 3, sends X to S3 and then appends Z,
  // whose messages are lost. The replies of S2 and S3 commit X. S5 wins term 4 with S3 and S4, and replaces X.
  {
    id: 'commit-checks-last-term',
    challenge: 11,
    description: 'The commit rule checks the term of the last entry instead of the entry that a majority has.',
    source: 'Raft paper, Figure 8',
    changes: [['disk.log[n].term === disk.term', 'lastLogTerm() === disk.term']],
  },
  // S1 acknowledges X with S2 and S3, and restarts without X. S1, S4 and S5 elect a leader without X.
  {
    id: 'leader-append-not-saved',
    challenge: 11,
    description: 'A server saves its log in a new term and after an AppendEntries, but not after a client request.',
    source: 'Raft paper, Figure 2',
    changes: [
      ['log: [{ term: 0 }] }', 'log: [{ term: 0 }], savedLength: 1 }'],
      [
        "on('start', resetElectionTimer)",
        "on('start', () => {\n  disk.log.splice(disk.savedLength)\n  resetElectionTimer()\n})",
      ],
      ['  disk.term = term\n', '  disk.term = term\n  disk.savedLength = disk.log.length\n'],
      ['  applyUpTo(Math.min(', '  disk.savedLength = disk.log.length\n  applyUpTo(Math.min('],
    ],
  },
  // S1 replicates X and crashes before it replies. S2 is elected and appends the retry. No request waits for the
  // first entry on S2, so S2 does not record its id and applies both. A read returns X twice.
  {
    id: 'session-updated-on-reply',
    challenge: 12,
    description: 'A server records the id of a request only when it replies to the client.',
    changes: [
      ['  session.push(id)\n', ''],
      [
        '    else reply(request)\n',
        '    else {\n      state.sessions[request.client].push(request.id)\n      reply(request)\n    }\n',
      ],
    ],
  },
]

export const raftPrefixMutantSetD: readonly BenchmarkMutant[] = [
  // S1 and S5 are candidates of term 1. S2's vote for S1 is duplicated, so S1 wins. S5 wins with S3 and S4.
  {
    id: 'duplicate-votes',
    challenge: 11,
    description: 'A candidate counts a duplicated vote twice.',
    source: 'Colin Scott, “Fuzzing Raft for Fun and Publication”',
    changes: [
      ['votes: {},', 'votes: 0,'],
      ['votes: { [me]: true }', 'votes: 1'],
      ['state.votes[voter] = true', 'state.votes++'],
      ['Object.keys(state.votes).length', 'state.votes'],
    ],
  },
  // S1 and S2 are candidates of term 1. S3 and S4 get both requests before any log request, and grant both.
  // Term 1 has two leaders.
  {
    id: 'granted-vote-not-recorded',
    challenge: 11,
    description: 'A server grants a vote without recording it.',
    changes: [['  disk.votedFor = candidate\n', '']],
  },
  // S1 acknowledges X with S2 and S3. A heartbeat from before X then reaches S2, which truncates X.
  // S1 crashes, and S2, S4 and S5 elect a leader without X.
  {
    id: 'always-truncates',
    challenge: 11,
    description: 'A follower truncates its log after the prefix even if no entry conflicts.',
    source: 'Students’ Guide to Raft, “The importance of details”',
    changes: [['  suffix.forEach(', '  disk.log.splice(prefixLength)\n  suffix.forEach(']],
  },
  // S1 replicates entries 5 to 7 only to S2. S3 wins term 2 and replaces them on S1 with its no-op. S1 wins term 3 and
  // appends Z as entry 7. S4's response and S2's old length commit Z. S2, S3 and S5 then elect a leader without Z.
  {
    id: 'match-survives-reelection',
    challenge: 11,
    description: 'A leader that is elected again keeps the acknowledged lengths of its earlier term.',
    source: 'Raft paper, Figure 2',
    changes: [['acked: 0,', 'acked: state.followers[peer]?.acked ?? 0,']],
  },
  // Two responses to S1 are delayed, and S1 is isolated. S2 is elected and acknowledges X before S1 steps down.
  // S1 gets a read and then the two old responses, and answers without X.
  {
    id: 'old-response-confirms-read',
    challenge: 11,
    description: 'Any response confirms the pending reads, even one that was sent before they arrived.',
    source: 'Raft thesis, §6.4',
    changes: [['Math.max(follower.round, round)', 'state.round']],
  },
  // S1 is isolated with uncommitted writes as entries 7 and 8. S2 commits a no-op and Z in their place. S3 is elected
  // next. S1 rejects the prefix of 8 with the length 8, so S3 never goes back and S1 never catches up.
  {
    id: 'conflict-hint-is-log-length',
    challenge: 11,
    description: 'A follower rejects a conflicting prefix with the length of its log, as if the log were too short.',
    changes: [['disk.log.findIndex((entry) => entry.term === ownTerm)', 'disk.log.length']],
  },
  // S1 appends X as entry 7, and its messages are lost. S2 wins term 2 and replaces X with its no-op. S1 wins term 3
  // and commits 8 entries. The retry reaches S1, which acknowledges X. No later read returns X.
  {
    id: 'request-index-survives-truncation',
    challenge: 12,
    description: 'The leader caches the position of each request, and keeps it after the entry is truncated.',
    changes: [
      ['  reads: [],\n', '  reads: [],\n  positions: {},\n'],
      ['const position = disk.log.findIndex(', 'const position = state.positions[request.id] ?? disk.log.findIndex('],
      ['  if (position < 0) {\n', '  if (position < 0) {\n    state.positions[request.id] = disk.log.length\n'],
    ],
  },
]

export const raftPipelineMutantSetD: readonly BenchmarkMutant[] = [
  // S1 acknowledges X and crashes before the followers learn that X is committed. S2 is elected, and S5 asks it for a
  // read index before its no-op is committed. S5 gets the index before the new commit count, and answers without X.
  {
    id: 'read-index-before-no-op',
    challenge: 11,
    description: 'A new leader uses its commit count as the read index even if its no-op is not committed.',
    source: 'Raft thesis, §6.4',
    changes: [['Math.max(state.applied, state.termStart + 1)', 'state.applied']],
  },
  // A partition leaves S1 with S5. S2 is elected and acknowledges X. S5 gets a read index from S1 and answers without X.
  {
    id: 'follower-read-not-confirmed',
    challenge: 11,
    description: 'The leader sends a read index to a follower without confirming its leadership.',
    source: 'Raft thesis, §6.4',
    changes: [
      [
        "on('getReadIndex', addBarrier)",
        "on('getReadIndex', ({ token }, origin) => {\n  if (state.role !== 'leader') return\n  send(origin, 'readIndex', { token, count: Math.max(state.applied, state.termStart + 1) })\n})",
      ],
    ],
  },
  // S2's response for index 6 of term 1 is delayed. S3 wins term 2 and replaces S1's log from index 4. S1 wins term 3
  // and appends Z at index 6. The old response and S4's response commit Z. S2, S3 and S5 elect a leader without Z.
  {
    id: 'stale-append-response',
    challenge: 11,
    description: 'The leader accepts acknowledgements from its earlier terms.',
    source: 'Students’ Guide to Raft, “Term confusion”',
    changes: [['if (message.term === state.term)', "if (message.term === state.term || name === 'stored')"]],
  },
  // S1 is isolated with uncommitted entries at indexes 5 and 6. S2 commits its no-op and Y there. The partition heals.
  // S2's next append starts at index 7, so S1 accepts it and commits its own entries.
  {
    id: 'previous-term-unchecked',
    challenge: 11,
    description: 'A follower checks that it has the previous entry, but not the term of that entry.',
    source: 'Raft paper, §5.3',
    changes: [
      ["  if (log.term(first - 1) !== previousTerm) return emit(leader, 'rewind', { next: state.applied })\n", ''],
    ],
  },
  // S1 and S5 have 4 uncommitted entries of term 1. S2 wins term 2, overwrites 2 of them on S1, and commits Y with
  // S1 and S3. S1's last entry is still of term 1, so S1 and S4 elect S5, which does not have Y.
  {
    id: 'overwrites-without-truncating',
    challenge: 11,
    description: 'A follower overwrites a conflicting entry but keeps the entries after it.',
    source: 'Raft paper, Figure 2',
    changes: [
      ['disk.entries.splice(first + offset)\n      disk.entries.push(entry)', 'disk.entries[first + offset] = entry'],
    ],
  },
  // A partition leaves S1 with S2, and S1 acknowledges X. The other three servers elect a leader without X.
  {
    id: 'median-off-by-one',
    challenge: 11,
    description: 'The leader takes the value after the median, which only two of five servers have reached.',
    changes: [['[values.length - majority]', '[majority]']],
  },
  // S1 replicates X and crashes before it commits X. S2 is elected and gets the retry before its no-op is committed.
  // S2 has neither accepted nor executed X, so it appends X again. A read returns X twice.
  {
    id: 'duplicates-filtered-only-by-leader',
    challenge: 12,
    description: 'The leader filters the requests that it has accepted or executed, and every entry is applied.',
    source: 'Raft thesis, §6.3',
    changes: [
      ['  batch: [],\n', '  batch: [],\n  accepted: {},\n'],
      [
        '  if (state.batch.length === 0)',
        '  if (state.accepted[command.id] || state.executed[command.id]) return\n  state.accepted[command.id] = true\n  if (state.batch.length === 0)',
      ],
      [
        'function acceptWrite(request) {\n',
        'function acceptWrite(request) {\n  if (state.executed[request.id]) return reply(request)\n',
      ],
      ['if (!state.executed[id]) ', ''],
    ],
  },
]
