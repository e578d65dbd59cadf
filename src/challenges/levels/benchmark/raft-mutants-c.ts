import type { BenchmarkMutant } from './mutant.ts'

export const raftTickMutantSetC: readonly BenchmarkMutant[] = [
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
  // S5 passes PreVote, and its vote requests are delayed. The leader S1 commits X with S3 and S4, and crashes.
  // S3 and S4 restart or stop waiting for S1, and grant the requests. S5 is the leader without X.
  {
    id: 'log-checked-only-in-pre-vote',
    challenge: 11,
    description: 'A voter compares the logs in PreVote, but not again in the election.',
    changes: [['(!disk.vote || disk.vote === from) && isUpToDate(m)', '!disk.vote || disk.vote === from']],
  },
  // S1 and S5 are candidates of term 1. S5 wins with S3 and S4, and its next messages are lost. S1 times out and gets
  // a pre-vote from S3. S2's delayed vote then completes a majority, so term 1 has two leaders.
  {
    id: 'pre-candidate-counts-late-vote',
    challenge: 11,
    description: 'A pre-candidate adds a late vote from its previous election to its pre-votes.',
    changes: [["state.role === 'candidate' && m.granted", "state.role.endsWith('candidate') && m.granted"]],
  },
  // The leader S1 and S2 crash. Each of the other three ignores pre-vote requests for 7 ticks after each of its own
  // timeouts, which are 7 to 13 ticks apart. A request needs both other servers, and all can fail for many seconds.
  {
    id: 'pre-candidate-keeps-leader',
    challenge: 11,
    description: 'A pre-candidate remembers the old leader, so leader stickiness makes it ignore other pre-candidates.',
    changes: [
      ["  reset('pre-candidate')\n", "  const { lead } = state\n  reset('pre-candidate')\n  state.lead = lead\n"],
    ],
  },
  // S1 commits X and then Y with S2 and S3. A duplicate of the append of X reaches S2, which truncates Y.
  // S1 crashes, and S2, S4 and S5 elect a leader without Y.
  {
    id: 'old-append-truncates',
    challenge: 11,
    description: 'A follower replaces the rest of its log with the entries of an append even if none conflicts.',
    source: 'Students’ Guide to Raft, “The importance of details”',
    changes: [
      ['    const firstNew = m.entries.findIndex((entry, i) => termAt(m.index + i + 1) !== entry.term)\n', ''],
      [
        'if (firstNew >= 0) disk.log.splice(m.index + firstNew, Infinity, ...m.entries.slice(firstNew))',
        'if (m.entries.length > 0) disk.log.splice(m.index, Infinity, ...m.entries)',
      ],
    ],
  },
  // S3 lags by 6 entries, and S1 replicates W and X only to S2. S5 wins term 2 and stores its no-op and Y only locally.
  // S1 wins term 3, sends S3 the 8 entries up to X without its no-op, and commits X.
  // S5 wins term 4 with S3 and S4, and commits Y at the index of X.
  {
    id: 'commits-earlier-term',
    challenge: 11,
    description: 'The leader commits an entry of an earlier term by counting its replicas.',
    source: 'Raft paper, Figure 8',
    changes: [['if (termAt(index) === disk.term) commitTo(index)', 'commitTo(index)']],
  },
  // The heartbeat responses for a read on S1 are delayed, and S1 is isolated. S2 is elected and acknowledges X before
  // S1 steps down. S1 gets a second read and then the old responses, and answers both reads without X.
  {
    id: 'oldest-read-releases-all',
    challenge: 11,
    description: 'The leader answers all pending reads as soon as the oldest one is confirmed.',
    changes: [
      [
        '  while (state.reads.length > 0 && state.reads[0].seq <= confirmed) {',
        '  if (state.reads[0].seq > confirmed) return\n  while (state.reads.length > 0) {',
      ],
    ],
  },
  // The message that forwards X is duplicated, and one copy is delayed. The client gets its response and appends Y.
  // The copy then reaches the leader, which remembers only Y's id. A read returns X twice.
  {
    id: 'only-last-id-per-client',
    challenge: 12,
    description: 'A server remembers only the id of the latest request of each client.',
    changes: [
      ['const { id, op, key, value } = request', 'const { id, client, op, key, value } = request'],
      ['if (!state.appliedIds[id])', 'if (state.appliedIds[client] !== id)'],
      ['state.appliedIds[id] = true', 'state.appliedIds[client] = id'],
    ],
  },
]

export const raftLabMutantSetC: readonly BenchmarkMutant[] = [
  // S1 and S2 are candidates of term 1. S1 wins with S3 and S4, and S5 votes for S2. S3 gets a heartbeat from S1 and
  // then grants S2's delayed request, so term 1 has two leaders.
  {
    id: 'heartbeat-clears-vote',
    challenge: 11,
    description: 'A server clears its vote when it accepts an AppendEntries, even if the term is unchanged.',
    changes: [['  state.leaderId = leader\n', '  state.leaderId = leader\n  disk.votedFor = null\n']],
  },
  // S1 commits X with S2 and S3. S1 and S2 crash, so only S3 can win. In every round, S4 or S5 times out first and
  // its request resets S3's timer. No leader is elected for as long as that continues.
  {
    id: 'rejected-candidate-resets-timer',
    challenge: 11,
    description: 'A server resets its election timer on every vote request, even if it does not grant the vote.',
    source: 'Students’ Guide to Raft, “Livelocks”',
    changes: [
      [
        '    disk.votedFor = candidate\n    resetElectionTimer()\n  }\n',
        '    disk.votedFor = candidate\n  }\n  resetElectionTimer()\n',
      ],
    ],
  },
  // S1 is isolated. S2 is elected and acknowledges X. S1 answers a read without X.
  {
    id: 'leader-reads-locally',
    challenge: 11,
    description: 'The leader answers reads from its store without using the log.',
    source: 'Jepsen, “etcd and Consul” (2014)',
    changes: [
      [
        "serve('read', submit)",
        "serve('read', (request) => {\n  if (state.role !== 'leader') return refuse(request, state.leaderId)\n  reply(request, state.store[request.key])\n})",
      ],
    ],
  },
  // S1 replicates indexes 2 to 4 only to S2. S3 wins term 2 and replaces them on S1 with one entry. S1 wins term 3 and
  // appends Z at index 3. S4's reply and S2's old matchIndex commit Z. S2, S3 and S5 then elect a leader without Z.
  {
    id: 'match-survives-reelection',
    challenge: 11,
    description: 'A leader that is elected again keeps the matchIndex values of its earlier term.',
    source: 'Raft paper, Figure 2',
    changes: [['state.matchIndex[peer] = 0', 'state.matchIndex[peer] ??= 0']],
  },
  // S5 misses X in term 1. S2 wins term 2 and sends X, which S5 stores with term 2 and acknowledges. S5 rejects every
  // later message, because its prevLogTerm is 1. S2 never goes below matchIndex, so S5 never gets the next write.
  {
    id: 'entries-stored-with-leader-term',
    challenge: 11,
    description: 'A follower stores each entry with the term of the message instead of the term of the entry.',
    changes: [['disk.log.push(entry)', 'disk.log.push({ term: args.term, command: entry.command })']],
  },
  // S1 wins term 1, is isolated and appends indexes 1 and 2. S2 wins term 2 and commits Y at index 1. S3 wins term 3,
  // and the partition heals. S1 rejects prevLogIndex 1 with conflictIndex 2, so S3 never goes back and S1 never gets Y.
  {
    id: 'conflict-index-at-end-of-term',
    challenge: 11,
    description: 'A rejection names the last index of the conflicting term instead of the first.',
    changes: [['conflictIndex: disk.log.findIndex(', 'conflictIndex: disk.log.findLastIndex(']],
  },
  // S2 applies X and restarts. When it replays its log, it skips X as a duplicate.
  // S2 is elected and answers a read without X.
  {
    id: 'sessions-durable-without-store',
    challenge: 11,
    description: 'The sessions are durable, but the store is rebuilt from the log after a restart.',
    changes: [
      ['  sessions: {}, // per client: the ids of its applied requests\n', ''],
      ['log: [{ term: 0 }] }', 'log: [{ term: 0 }], sessions: {} }'],
      ['state.sessions', 'disk.sessions'],
    ],
  },
  // S1 replicates X and crashes before it commits X. S2 is elected and has not applied X, so it appends the retry.
  // Both entries are applied, and a read returns X twice.
  {
    id: 'duplicates-checked-only-on-submit',
    challenge: 12,
    description: 'The leader checks the session when a request arrives, and not when its entry is applied.',
    source: 'Students’ Guide to Raft, “Duplicate detection”',
    changes: [
      ['  if (session.includes(id)) return\n', ''],
      [
        '  disk.log.push({ term: disk.term, command: request })\n',
        '  if (state.sessions[request.client]?.includes(request.id)) return reply(request)\n  disk.log.push({ term: disk.term, command: request })\n',
      ],
    ],
  },
]

export const raftPrefixMutantSetC: readonly BenchmarkMutant[] = [
  // S1 acknowledges X and crashes before the followers learn that X is committed. S2 is elected and gets a read before
  // its no-op is committed. It answers from its old commit length, without X.
  {
    id: 'read-length-before-no-op',
    challenge: 11,
    description: 'A new leader uses its commit length for a read even if its no-op is not committed.',
    source: 'Raft thesis, §6.4',
    changes: [['Math.max(disk.commitLength, state.noOpLength)', 'disk.commitLength']],
  },
  // S1 commits X with S2 and S3, and crashes. S2 restarts before it learns that X is committed, and discards X.
  // S2, S4 and S5 elect a leader without X.
  {
    id: 'restart-keeps-only-committed',
    challenge: 11,
    description: 'A server recovers only the committed part of its log after a restart.',
    source: 'Raft thesis, §3.8',
    changes: [
      ['// ---- Elections\n', "on('start', () => {\n  disk.log.splice(disk.commitLength)\n})\n\n// ---- Elections\n"],
    ],
  },
  // S2's acknowledgement of 7 entries in term 1 is delayed. S3 wins term 2 and replaces S1's entries 5 to 7 with its
  // no-op. S1 wins term 3 and appends Z as entry 7. The old response and S4's response commit Z.
  // S2, S3 and S5 then elect a leader without Z.
  {
    id: 'stale-log-response',
    challenge: 11,
    description: 'The leader accepts responses from its earlier terms.',
    source: 'Students’ Guide to Raft, “Term confusion”',
    changes: [
      ["if (!acceptTerm(term) || state.role !== 'leader')", "acceptTerm(term)\n  if (state.role !== 'leader')"],
    ],
  },
  // S1 sends X, and the responses of S2 and S3 are duplicated. S1 appends Y, and the messages with Y are lost. The
  // copies make S1 acknowledge Y. S1 crashes, and the next leader does not have Y.
  {
    id: 'acknowledgement-is-relative',
    challenge: 11,
    description: 'A response has the number of entries in the request, which the leader adds to the sent length.',
    source: 'Students’ Guide to Raft, “Term confusion”',
    changes: [
      ['respond(true, matched)', 'respond(true, suffix.length)'],
      ['ok && length > follower.acked', 'ok && length > 0'],
      ['follower.sent = length\n', 'follower.sent = Math.min(follower.sent + length, disk.log.length)\n'],
      ['if (length < disk.log.length)', 'if (follower.sent < disk.log.length)'],
    ],
  },
  // S1 is isolated with its no-op and the uncommitted writes W and X. S2 commits a no-op and Y in their place. S3 is
  // elected next and resends from the start. The first entry matches, so S1 keeps W and X and commits them.
  {
    id: 'only-first-entry-compared',
    challenge: 11,
    description: 'A follower looks for a conflict only at the first entry of a request.',
    changes: [
      [
        '  suffix.forEach((entry, i) => {\n    const position = prefixLength + i\n    if (disk.log[position]?.term !== entry.term) disk.log.splice(position, Infinity, entry)\n  })\n',
        '  if (suffix.length > 0 && disk.log[prefixLength]?.term !== suffix[0].term) disk.log.splice(prefixLength)\n  disk.log.push(...suffix.slice(disk.log.length - prefixLength))\n',
      ],
    ],
  },
  // S1 and S2 are candidates of term 1. S1 grants S2's request and remains a candidate.
  // S2 wins with S1 and S3, and S1 wins with S4 and S5.
  {
    id: 'own-vote-not-recorded',
    challenge: 11,
    description: 'A candidate counts its own vote but does not record it.',
    changes: [['  disk.votedFor = me\n', '  disk.votedFor = null\n']],
  },
  // S5 is isolated and raises its term while S1 commits X. After the partition heals, the other servers have a leader
  // and ignore S5's vote requests. S5 drops every request from S1, so its log never catches up.
  {
    id: 'lower-term-dropped-silently',
    challenge: 11,
    description: 'A server does not respond to a leader of a lower term, so leader stickiness leaves it stuck.',
    source: 'etcd raft.go, the comment in Step',
    changes: [["return send(leader, 'staleTerm', { term: disk.term })", 'return']],
  },
  // S1 appends X, and the responses of the followers are delayed. The retry reaches S1, which appends X again.
  // Both entries are committed, and a read returns X twice.
  {
    id: 'retry-search-in-committed-prefix',
    challenge: 12,
    description: 'The leader looks for a retried request only among the committed entries.',
    changes: [['disk.log.findIndex(({ id })', 'disk.log.slice(0, disk.commitLength).findIndex(({ id })']],
  },
]

export const raftPipelineMutantSetC: readonly BenchmarkMutant[] = [
  // S1 and S2 are candidates of term 1. S3 saves the term, votes for S1, restarts and votes for S2.
  // S4 votes for S1 and S5 for S2, so term 1 has two leaders.
  {
    id: 'vote-not-saved',
    challenge: 11,
    description: 'A server saves a new term, but not the vote that it then grants.',
    source: 'Raft paper, Figure 2',
    changes: [['  state.votedFor = candidate\n  saveMeta()\n', '  state.votedFor = candidate\n']],
  },
  // S1 gets only S2's vote in term 1. In term 2, it gets S3's vote and wins. S5 wins term 2 with S2 and S4.
  {
    id: 'voters-kept-between-elections',
    challenge: 11,
    description: 'A candidate keeps the votes of its earlier elections.',
    changes: [['  state.voters = []\n', '']],
  },
  // S2 applies X and restarts with empty data. It does not apply X again, and answers a read without X.
  {
    id: 'applied-count-durable-without-data',
    challenge: 11,
    description: 'The number of applied entries is durable, but the data is kept only in memory.',
    source: 'Raft thesis, §3.8',
    changes: [
      ['  applied: 0, // the number of committed and applied entries\n', ''],
      ['entries: [] }', 'entries: [], applied: 0 }'],
      { every: 'state.applied', by: 'disk.applied' },
    ],
  },
  // S1 is isolated and appends two entries. S2 wins term 2 and commits its no-op and Y at those indexes.
  // The partition heals, and S1 wins a later term because its log is as long. It replaces Y.
  {
    id: 'newer-term-or-long-enough',
    challenge: 11,
    description: 'A voter accepts a log that is at least as long as its own even if its last term is lower.',
    source: 'Raft paper, §5.4.1',
    changes: [
      [
        'const lead = lastTerm - log.term(log.last()) || lastIndex - log.last()',
        'const isUpToDate = lastTerm > log.term(log.last()) || lastIndex >= log.last()',
      ],
      ['lead < 0', '!isUpToDate'],
    ],
  },
  // A partition leaves S1 with S5. S2 is elected and acknowledges X. S5 then asks S1 for a read index, which lacks X.
  // S1 rejoins, gets X and wins term 3. It confirms the old read index, and S5 answers before it has applied X.
  {
    id: 'barriers-survive-reelection',
    challenge: 11,
    description: 'A leader that is elected again confirms the read indexes that it chose in its earlier term.',
    changes: [['termStart: log.last() + 1, barriers: [] }', 'termStart: log.last() + 1 }']],
  },
  // S2 has uncommitted entries of term 1 up to index 6. S3 wins term 2, and its appends of the no-op and Z at indexes 5
  // and 6 reach only S4. S2 rejects the append of index 8 with next 7, and S4's next response commits Z.
  // S1, S2 and S5 then elect a leader without Z.
  {
    id: 'rejection-sets-match',
    challenge: 11,
    description: 'The leader treats the entries before the hint in a rejection as replicated.',
    changes: [
      [
        'link.next = Math.max(link.match + 1, Math.min(link.next, next))',
        'link.next = Math.min(link.next, next)\n  link.match = link.next - 1',
      ],
    ],
  },
  // S4 and S5 crash. S1 replicates every write to S2 and S3, but needs three followers, so it acknowledges none.
  {
    id: 'leader-not-counted-as-replica',
    challenge: 11,
    description: 'The leader does not count its own log when it looks for a majority.',
    changes: [['median([log.last(), ...links.map(({ match }) => match)])', 'median(links.map(({ match }) => match))']],
  },
  // S2 forwards X, and the message is duplicated, so the log has X twice. S2 replies at the first copy and forgets
  // the id. It applies the second copy too, and a read on S2 returns X twice.
  {
    id: 'id-forgotten-after-reply',
    challenge: 12,
    description: 'A server forgets the id of a request once it has replied to the client.',
    changes: [
      [
        '      if (state.writes[id]) reply(state.writes[id])\n',
        '      if (state.writes[id]) {\n        reply(state.writes[id])\n        delete state.executed[id]\n      }\n',
      ],
    ],
  },
]
