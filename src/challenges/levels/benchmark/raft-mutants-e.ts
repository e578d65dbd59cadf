import type { BenchmarkMutant } from './mutant.ts'

export const raftTickMutantSetE: readonly BenchmarkMutant[] = [
  // S1 and S2 both get pre-votes from S3 and S4, and become candidates of term 1. S3 votes for S1 and S4 for S2.
  // Each candidate still counts its pre-votes, so term 1 has two leaders.
  {
    id: 'pre-votes-kept-in-election',
    challenge: 11,
    description: 'A candidate does not clear its pre-votes when it starts the election.',
    changes: [["  reset('candidate')\n", "  const { votes } = state\n  reset('candidate')\n  state.votes = votes\n"]],
  },
  // S2's response for index 7 of term 1 is delayed. S3 wins term 2 and replaces S1's entries 5 to 7 with its no-op.
  // S1 wins term 3 and appends Z at index 7. The old response and S4's response commit Z.
  // S2, S3 and S5 then elect a leader without Z.
  {
    id: 'stale-append-response',
    challenge: 11,
    description: 'The leader accepts append responses from its earlier terms.',
    source: 'Students’ Guide to Raft, “Term confusion”',
    changes: [['if (m.term < disk.term) {', "if (m.term < disk.term && m.kind !== 'appResp') {"]],
  },
  // S1 is isolated with uncommitted writes at indexes 5 and 6. S2 commits its no-op and Y there. S3 is elected next.
  // S1 accepts S3's append after index 6, keeps both writes and commits them.
  {
    id: 'previous-term-unchecked',
    challenge: 11,
    description: 'A follower checks that it has the previous entry, but not the term of that entry.',
    source: 'Raft paper, §5.3',
    changes: [['termAt(m.index) !== m.logTerm', 'm.index > lastIndex()']],
  },
  // S1 is isolated and appends three writes before it steps down. S2 wins term 2, commits its no-op and Y, and crashes.
  // The partition heals. S1 wins with its longer log, and replaces Y.
  {
    id: 'longest-log-wins',
    challenge: 11,
    description: 'A voter compares only the lengths of the logs.',
    source: 'Raft paper, §5.4.1',
    changes: [
      ['  const ownTerm = termAt(lastIndex())\n', ''],
      ['isUpToDate({ index, logTerm })', 'isUpToDate({ index })'],
      ['logTerm > ownTerm || (logTerm === ownTerm && index >= lastIndex())', 'index >= lastIndex()'],
    ],
  },
  // S2's responses to the probe with the no-op are lost, so S1's next append has the no-op and X. S2 stores the no-op
  // again at index 2, and X at index 3. S1 commits Y at index 3. S2 finds no conflict and commits X there.
  {
    id: 'overlapping-entries-appended-again',
    challenge: 11,
    description: 'If an append has both known and new entries, a follower stores all of them after the known ones.',
    source: 'Raft paper, Figure 2',
    changes: [['...m.entries.slice(firstNew))', '...m.entries)']],
  },
  // Every server has voted for S1, which crashes. A server changes its vote only to vote for itself.
  // No server grants another vote, so no leader is elected.
  {
    id: 'vote-kept-in-new-term',
    challenge: 11,
    description: 'A server does not clear its vote when it adopts a higher term.',
    changes: [['  if (term > disk.term) disk.vote = null\n', '']],
  },
  // S1 commits X, and S2 applies it. S1 crashes, and S2 is elected. The request for X arrives again at S2,
  // which appends and applies it. A read returns X twice.
  {
    id: 'ids-cleared-on-election',
    challenge: 12,
    description: 'A new leader resets the ids of applied requests together with its other leader state.',
    source: 'Raft thesis, §6.3',
    changes: [['  state.lead = me\n', '  state.lead = me\n  state.appliedIds = {}\n']],
  },
]

export const raftLabMutantSetE: readonly BenchmarkMutant[] = [
  // S1 gets only S2's vote in term 1. In term 2, it gets S3's vote and wins.
  // S5 wins term 2 with S2 and S4, so term 2 has two leaders.
  {
    id: 'voters-kept-between-elections',
    challenge: 11,
    description: 'A candidate keeps the votes of its earlier elections.',
    changes: [['  state.voters = [me]\n', '  if (!state.voters.includes(me)) state.voters.push(me)\n']],
  },
  // S1 and S2 are candidates of term 1. S3 votes for S1 and restarts in term 0. S2's request has a higher term, so S3
  // clears its vote and grants it. S4 votes for S1 and S5 for S2, so term 1 has two leaders.
  {
    id: 'term-in-memory',
    challenge: 11,
    description: 'The vote is durable, but the term is kept only in memory.',
    source: 'Raft paper, Figure 2',
    changes: [
      ['disk = { term: 0, ', 'disk = { '],
      ['state = {\n', 'state = {\n  term: 0,\n'],
      { every: 'disk.term', by: 'state.term' },
    ],
  },
  // S1 and S5 have 3 uncommitted entries of term 1. S2 wins term 2, overwrites the first of them on S1, and commits Y
  // with S1 and S3. S1's last entry is still of term 1, so S1 and S4 elect S5, which does not have Y.
  {
    id: 'overwrites-without-truncating',
    challenge: 11,
    description: 'A follower overwrites a conflicting entry but keeps the entries after it.',
    source: 'Raft paper, Figure 2',
    changes: [['disk.log.length = index\n', 'disk.log[index] = entry\n']],
  },
  // S1 replicates X to every server and crashes before they learn that X is committed. Every candidate reports the
  // index before X with the term of X. Every voter has a longer log and rejects it, so no leader is elected.
  {
    id: 'commit-index-as-last-index',
    challenge: 11,
    description: 'A candidate sends its commit index as the index of its last entry.',
    changes: [['lastIndex: lastLogIndex()', 'lastIndex: state.commitIndex']],
  },
  // S5 is isolated while S1 commits X. S2 is elected, and the partition heals. S5 rejects every AppendEntries.
  // S2 never goes below matchIndex, so S5 never gets X.
  {
    id: 'match-starts-at-end-of-log',
    challenge: 11,
    description: 'A new leader initializes matchIndex to nextIndex - 1 instead of 0.',
    source: 'Students’ Guide to Raft',
    changes: [['state.matchIndex[peer] = 0', 'state.matchIndex[peer] = state.nextIndex[peer] - 1']],
  },
  // S1 is isolated with the uncommitted writes W and X at indexes 5 and 6. S2 wins term 2 and commits Y at index 5.
  // The partition heals. S2's AppendEntries ends at index 5, so S1 keeps W and commits it.
  {
    id: 'longer-log-never-truncated',
    challenge: 11,
    description: 'A follower regards a request that ends before its own log does as outdated, and keeps its entries.',
    changes: [
      [
        '  let index = args.prevLogIndex\n',
        '  const isOutdated = args.prevLogIndex + args.entries.length < lastLogIndex()\n  let index = args.prevLogIndex\n',
      ],
      ['if (index <= lastLogIndex() &&', 'if (!isOutdated && index <= lastLogIndex() &&'],
    ],
  },
  // S1 is isolated and appends X. The request arrives again at S1, which acknowledges it.
  // The other servers elect a leader without X, and no later read returns X.
  {
    id: 'retry-acknowledged-before-commit',
    challenge: 12,
    description: 'The leader acknowledges a retry whose entry is in its log but is not committed.',
    changes: [
      [
        '  disk.log.push({ term: disk.term, command: request })\n',
        "  if (request.op !== 'read' && disk.log.some(({ command }) => command?.id === request.id)) return reply(request)\n  disk.log.push({ term: disk.term, command: request })\n",
      ],
    ],
  },
]

export const raftPrefixMutantSetE: readonly BenchmarkMutant[] = [
  // The votes of S2 and S3 for S1 in term 1 are delayed. S1 and S5 start term 2, and S5 wins with S3 and S4.
  // S1 counts the old votes, so term 2 has two leaders.
  {
    id: 'stale-votes',
    challenge: 11,
    description: 'A candidate counts votes from its earlier terms.',
    source: 'Colin Scott, “Fuzzing Raft for Fun and Publication”',
    changes: [
      ["if (!acceptTerm(term) || state.role !== 'candidate')", "acceptTerm(term)\n  if (state.role !== 'candidate')"],
    ],
  },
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
  // S1's request with X to S3 is delayed. S2 wins term 2 and commits its no-op and Y with S3 and S4. The old request
  // then replaces both entries on S3. S1, S3 and S5 elect a leader without Y.
  {
    id: 'stale-append-accepted',
    challenge: 11,
    description: 'A follower responds to a request of an earlier term with its own term, but still processes it.',
    source: 'Students’ Guide to Raft, “Incorrect RPC handlers”',
    changes: [["return send(leader, 'staleTerm'", "send(leader, 'staleTerm'"]],
  },
  // S1 replicates X only to S2 and crashes. S2 wins term 2 and gets a read. S3 and S4 lack X, and their rejections
  // confirm the read, which returns X. S2 is isolated before they get X. They elect S5, and a later read lacks X.
  {
    id: 'read-does-not-wait-for-commit',
    challenge: 11,
    description: 'The leader answers a confirmed read before the entries up to its read index are committed.',
    source: 'Raft thesis, §6.4',
    changes: [[' || disk.commitLength < read.length', '']],
  },
  // S1 is isolated. S2 is elected and acknowledges X. S1 gets a read, whose length does not include X, and steps down.
  // S1 rejoins, gets X and wins term 3 before the client times out. It confirms the old read and answers without X.
  {
    id: 'reads-survive-step-down',
    challenge: 11,
    description: 'A leader that steps down keeps its pending reads, and answers them when it is elected again.',
    changes: [['  for (const { request } of state.reads.splice(0)) refuse(request)\n', '']],
  },
  // S1 is isolated and appends three writes. S4 wins term 2 and commits its no-op. S4 and S5 crash, and the partition
  // heals. S1 rejects the shorter logs of S2 and S3, which reject its older term, so no leader is elected.
  {
    id: 'term-and-length-both-required',
    challenge: 11,
    description: 'A voter requires both the last term and the length of the candidate’s log to be at least its own.',
    source: 'Raft paper, §5.4.1',
    changes: [['(logTerm === ownTerm && logLength < disk.log.length)', 'logLength < disk.log.length']],
  },
  // S1 replicates X and crashes before it replies. S2 is elected and commits X with its no-op.
  // The retry then reaches S2, which appends X again. A read returns X twice.
  {
    id: 'retry-search-in-uncommitted-suffix',
    challenge: 12,
    description: 'The leader looks for a retried request only among the entries that are not committed.',
    source: 'Raft paper, §8',
    changes: [
      ['({ id }) => id === request.id', '({ id }, i) => i >= disk.commitLength && id === request.id'],
      ['  } else if (position < disk.commitLength) {\n    reply(request)\n', ''],
    ],
  },
]

export const raftPipelineMutantSetE: readonly BenchmarkMutant[] = [
  // S1 and S5 are candidates of term 1. S2's vote for S1 is duplicated, so S1 wins.
  // S5 wins with S3 and S4, so term 1 has two leaders.
  {
    id: 'duplicate-votes',
    challenge: 11,
    description: 'A candidate counts a duplicated vote twice.',
    source: 'Colin Scott, “Fuzzing Raft for Fun and Publication”',
    changes: [['if (!state.voters.includes(voter)) ', '']],
  },
  // S1 acknowledges X with S2 and S3. An empty append from before X then reaches S2, which truncates X.
  // S1 crashes, and S2, S4 and S5 elect a leader without X.
  {
    id: 'always-truncates',
    challenge: 11,
    description: 'A follower truncates its log after the previous entry even if no entry conflicts.',
    source: 'Students’ Guide to Raft, “The importance of details”',
    changes: [
      [
        '    for (const [offset, entry] of entries.entries()) {\n      if (log.term(first + offset) === entry.term) continue\n      disk.entries.splice(first + offset)\n      disk.entries.push(entry)\n    }\n',
        '    disk.entries.splice(first, Infinity, ...entries)\n',
      ],
    ],
  },
  // S1 sends an empty append and then X. The appends of X are lost. Two responses to the empty append make S1
  // acknowledge X. S1 crashes, and the next leader does not have X.
  {
    id: 'match-from-optimistic-next',
    challenge: 11,
    description: 'The leader derives the match index from the optimistic next index.',
    source: 'Students’ Guide to Raft, “Term confusion”',
    changes: [['Math.max(link.match, index)', 'Math.max(link.match, link.next - 1)']],
  },
  // Two responses to S1 are delayed, and S1 is isolated. S2 is elected and acknowledges X.
  // S1 gets a read and then the two old responses, and answers without X.
  {
    id: 'old-response-confirms-read',
    challenge: 11,
    description: 'Any response confirms the pending reads, even one that was sent before they arrived.',
    source: 'Raft thesis, §6.4',
    changes: [['Math.max(link.round, round)', 'state.round']],
  },
  // S1 is isolated and appends W and X at indexes 5 and 6. It restarts, and commits and applies both.
  // S2 wins term 2 and commits its no-op and Y at those indexes.
  {
    id: 'restart-applies-whole-log',
    challenge: 11,
    description: 'A server rebuilds its data after a restart by applying its whole log, even uncommitted entries.',
    changes: [
      [
        '  Object.assign(state, disk.meta)\n',
        '  Object.assign(state, disk.meta)\n  applyEntries(disk.entries.length)\n',
      ],
    ],
  },
  // S1 replicates X to S2, and the other appends are lost. S2 starts term 2, so S1 refuses X.
  // S2 wins and commits X. A read returns X, although its client was told that it had no effect.
  {
    id: 'pending-writes-refused-in-new-term',
    challenge: 11,
    description: 'A server that adopts a higher term refuses its pending writes, although they can still be committed.',
    source: 'Jepsen, “Redis-Raft 1b3fbf6” (2020)',
    changes: [
      [
        '      saveMeta()\n    }',
        '      saveMeta()\n      for (const request of Object.values(state.writes)) refuse(request)\n      state.writes = {}\n    }',
      ],
    ],
  },
  // The message that forwards X is duplicated, and one copy is delayed. The client gets its response and appends Y.
  // The copy then reaches the leader. The servers remember only Y's id, so a read returns X twice.
  {
    id: 'only-last-id-per-client',
    challenge: 12,
    description: 'A server remembers only the id of the latest request of each client.',
    changes: [
      ['{ id, op, key, value } of commands', '{ id, client, op, key, value } of commands'],
      ['if (!state.executed[id])', 'if (state.executed[client] !== id)'],
      ['state.executed[id] = true', 'state.executed[client] = id'],
    ],
  },
]
