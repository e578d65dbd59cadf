import type { BenchmarkMutant } from './mutant.ts'

export const raftPipelineMutants: readonly BenchmarkMutant[] = [
  // A partition leaves S5, the leader of term 1, with S4. S1 wins term 2 and commits Y with S2 and S3. S1 restarts in
  // term 1 on S5's side, and replaces Y with S5's entries. S5 commits those entries with S1 and S4.
  {
    id: 'candidacy-not-saved',
    challenge: 11,
    description: 'A candidate does not save its new term and its own vote.',
    source: 'Students’ Guide to Raft; Raft thesis, §3.8',
    changes: [['  saveMeta()\n  state.voters = []', '  state.voters = []']],
  },
  // S2 wins term 2 with S4 and S5, and commits Y with S3 and S4. S3 restarts in term 1 and accepts an append from the
  // old leader S1, which truncates Y. S1, S3 and S5 then elect a leader without Y.
  {
    id: 'higher-term-not-saved',
    challenge: 11,
    description: 'A server saves a higher term only if it votes in that term.',
    source: 'Raft thesis, §3.8',
    changes: [['      saveMeta()\n    }', '    }']],
  },
  // Every server has voted for S1 or for itself. S1 crashes. No server grants another vote, so no leader is elected.
  {
    id: 'vote-kept-in-new-term',
    challenge: 11,
    description: 'A server does not clear its vote when it adopts a higher term.',
    source: 'Students’ Guide to Raft, “Livelocks”',
    changes: [['term: message.term, votedFor: null,', 'term: message.term,']],
  },
  // S1's append of X to S3 is delayed. S2 wins term 2 and commits Y with S3 and S4. The old append then replaces
  // S3's entries of term 2. S1, S3 and S5 elect a leader without Y.
  {
    id: 'stale-append-accepted',
    challenge: 11,
    description: 'A follower responds to an append of an earlier term with its own term, but still processes it.',
    source: 'Students’ Guide to Raft, “Incorrect RPC handlers”',
    changes: [
      [
        "    else if (name === 'append' || name === 'solicit') emit(from, 'outdated')\n",
        "    else if (name === 'append' || name === 'solicit') emit(from, 'outdated')\n    if (message.term < state.term && name === 'append') handler(message, from)\n",
      ],
    ],
  },
  // S1 acknowledges X, and its appends to S5 are delayed. S5 gets a read and then the read index.
  // S5 answers before it has applied X.
  {
    id: 'follower-read-does-not-wait',
    challenge: 11,
    description: 'A server answers a read as soon as it has the read index, without applying up to that index.',
    source: 'Raft thesis, §6.4',
    changes: [['count === null || count > state.applied', 'count === null']],
  },
  // The read index for S5's token 1 is delayed. S5 restarts and catches up. S1 acknowledges X, whose appends to S5
  // are delayed. S5 gives a new read the token 1, gets the old read index and answers without X.
  {
    id: 'read-token-reused-after-restart',
    challenge: 11,
    description: 'Read tokens come from a counter that starts again after a restart.',
    changes: [
      ['  voters: [],\n', '  voters: [],\n  lastToken: 0,\n'],
      ['const token = request.id', 'const token = ++state.lastToken'],
    ],
  },
  // A read starts round 7 on S1. The responses are delayed, and S1 is isolated. S2 is elected and acknowledges X.
  // A second read on S1 joins round 7. The old responses arrive, and S1 answers the second read without X.
  {
    id: 'read-joins-running-round',
    challenge: 11,
    description: 'A read shares a confirmation round that started before the read arrived.',
    source: 'Raft thesis, §6.4',
    changes: [['  state.round++\n', '  if (state.barriers.length === 0) state.round++\n']],
  },
  // S1 adds X to its batch and then gets the no-op of S2, the leader of term 2. The flush appends X with term 2.
  // S2 appends Y at the same index. The terms are equal, so S1 keeps X and commits it.
  {
    id: 'flush-after-step-down',
    challenge: 11,
    description: 'A server appends its pending batch even if it is no longer the leader.',
    changes: [["state.role !== 'leader' || commands.length === 0", 'commands.length === 0']],
  },
  // The message that forwards X is duplicated, and both copies join one batch. A read returns X twice.
  {
    id: 'duplicates-within-batch',
    challenge: 12,
    description: 'A server filters duplicates before it applies a batch, so it misses two copies in the same batch.',
    changes: [
      [
        '    for (const { id, op, key, value } of commands) {\n      if (!state.executed[id]) ',
        '    const newIds = commands.map(({ id }) => id).filter((id) => !state.executed[id])\n    for (const { id, op, key, value } of commands) {\n      if (newIds.includes(id)) ',
      ],
    ],
  },
  // S1 sends X and then Y without waiting. S2 gets only Y and stores it at the index of X.
  // S2 commits Y at that index, and S1 commits X.
  {
    id: 'gap-accepted',
    challenge: 11,
    description: 'A follower checks the previous entry only if it has an entry at that index.',
    source: 'Students’ Guide to Raft, “Incorrect RPC handlers”',
    changes: [
      ["  if (first > log.last() + 1) return emit(leader, 'rewind', { next: log.last() + 1 })\n", ''],
      ['log.term(first - 1) !== previousTerm', 'first <= log.last() + 1 && log.term(first - 1) !== previousTerm'],
    ],
  },
  // S1 is the leader of term 1. It gets S2's vote request for term 2 and remains the leader. S2 wins term 2.
  {
    id: 'role-kept-in-new-term',
    challenge: 11,
    description: 'A server that adopts a higher term keeps its role until it gets an append.',
    source: 'Students’ Guide to Raft, “Livelocks”',
    changes: [["votedFor: null, role: 'follower', leader: null", 'votedFor: null, leader: null']],
  },
  // S1 and S2 have index 12, S3 and S4 have index 9, and S5 has not responded. The order as strings is
  // -1, 12, 12, 9, 9, so S1 commits index 12. S3, S4 and S5 then elect a leader without that entry.
  {
    id: 'indexes-sorted-as-strings',
    challenge: 11,
    description: 'The leader sorts the match indexes as strings to find their median.',
    changes: [['values.sort((a, b) => a - b)', 'values.sort()']],
  },
]
