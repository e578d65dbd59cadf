import type { BenchmarkMutant } from './mutant.ts'

export const raftPrefixMutants: readonly BenchmarkMutant[] = [
  // S1 is isolated with 8 entries of term 1, and the last 2 are uncommitted. S2 commits a no-op and Z in their place.
  // S3 is elected next. S1 rejects its prefix of 8, gets the first 4 entries again and commits all 8 of its own.
  {
    id: 'commits-past-batch',
    challenge: 11,
    description: 'A follower limits the commit length to its whole log instead of the entries that matched.',
    source: 'Students’ Guide to Raft, “Incorrect RPC handlers”',
    changes: [['Math.min(leaderCommit, matched)', 'Math.min(leaderCommit, disk.log.length)']],
  },
  // S1 has 10 entries of term 1, and the last 4 are uncommitted. S3 is the leader of term 3, with Z as entry 10.
  // S1 rejects the prefix, gets the first 4 entries and acknowledges 10. With S4, that commits Z. S1, S2 and S5
  // then elect a leader without Z.
  {
    id: 'acknowledges-whole-log',
    challenge: 11,
    description: 'A follower acknowledges the length of its log instead of the length that matched.',
    changes: [['respond(true, matched)', 'respond(true, disk.log.length)']],
  },
  // S1 replicates 4 writes only to S2. S5 wins term 2 and stores its no-op only locally. S1 wins term 3, sends S3 the
  // 4 writes without its no-op, and commits them. S5 wins term 4 with S3 and S4, and replaces them.
  {
    id: 'commits-before-no-op',
    challenge: 11,
    description: 'The leader commits entries of earlier terms before its no-op has reached a majority.',
    source: 'Raft paper, Figure 8',
    changes: [['  if (ready < state.noOpLength) return\n', '']],
  },
  // S1 is isolated just after a quorum check. S2 is elected and acknowledges X before S1 steps down.
  // S1 answers a read without X.
  {
    id: 'check-quorum-as-lease',
    challenge: 11,
    description: 'The leader relies on CheckQuorum and answers reads without confirming its leadership.',
    source: 'Jepsen, “etcd and Consul” (2014)',
    changes: [
      ['  replicateToAll()\n})\n\nfunction valueAt', '  answerReads()\n})\n\nfunction valueAt'],
      ['    const isConfirmed = isMajority(({ round }) => round >= read.round)\n', ''],
      ['!isConfirmed || ', ''],
    ],
  },
  // Two of S1's requests of term 1 and round 9 are delayed. S1 restarts with round 0 and wins term 2. S2 and S3 reject
  // the old requests with term 2 and round 9. A partition leaves S1 with S5, and S2 is elected and acknowledges X.
  // S1 regards its next read as confirmed, and answers it without X.
  {
    id: 'rejection-echoes-old-round',
    challenge: 11,
    description: 'A follower rejects a request of an earlier term with its current term and the round of that request.',
    changes: [["return send(leader, 'staleTerm', { term: disk.term })", 'return respond(false, prefixLength)']],
  },
  // A partition leaves S1 with S2, and S1 appends X. The client's retry goes to S2, which redirects it to S1.
  // S1 acknowledges X before it steps down. The other three servers elect a leader without X.
  {
    id: 'retry-acknowledged-before-commit',
    challenge: 12,
    description: 'The leader acknowledges a retry whose entry is in its log but is not committed.',
    changes: [['} else if (position < disk.commitLength) {', '} else {']],
  },
  // S1 replicates X and crashes before it replies. S2 is elected and appends the retry again. A read returns X twice.
  {
    id: 'retry-search-in-own-term',
    challenge: 12,
    description: 'The leader looks for a retried request only among the entries of its own term.',
    source: 'Raft thesis, §6.3',
    changes: [['({ id }) => id === request.id', '({ id, term }) => id === request.id && term === disk.term']],
  },
  // S1 is isolated with uncommitted writes as entries 7 and 8. S2 commits a no-op and Z in their place.
  // S3 is elected next. S1 accepts its prefix of 8, keeps both writes and commits them.
  {
    id: 'prefix-term-unchecked',
    challenge: 11,
    description: 'A follower checks the length of the prefix but not its term.',
    source: 'Raft paper, §5.3',
    changes: [
      [
        '  if (ownTerm !== prefixTerm) return respond(false, disk.log.findIndex((entry) => entry.term === ownTerm))\n',
        '',
      ],
    ],
  },
  // S1 and S5 have 4 uncommitted entries of term 1. S2 wins term 2, overwrites 2 of them on S1, and commits Y with
  // S1 and S3. S1's last entry is still of term 1, so S1 and S4 elect S5, which does not have Y.
  {
    id: 'overwrites-without-truncating',
    challenge: 11,
    description: 'A follower overwrites a conflicting entry but keeps the entries after it.',
    source: 'Raft paper, Figure 2',
    changes: [['disk.log.splice(position, Infinity, entry)', 'disk.log[position] = entry']],
  },
  // S5 is isolated while S1 commits X. S1 crashes, and the partition heals. S5 wins the next election without X.
  {
    id: 'current-term-as-log-term',
    challenge: 11,
    description: 'A candidate sends its current term as the term of its last entry.',
    changes: [['logTerm: termOfPrefix(disk.log.length)', 'logTerm: disk.term']],
  },
  // A partition leaves S1 with S2. S3 is elected and acknowledges X before S1 steps down.
  // S2's response confirms a read, which S1 answers without X.
  {
    id: 'read-quorum-rounded-down',
    challenge: 11,
    description: 'The quorum that confirms a read is half of the servers, rounded down.',
    changes: [
      [
        'const isConfirmed = isMajority(({ round }) => round >= read.round)',
        'const confirmations = 1 + peers.filter((peer) => state.followers[peer].round >= read.round).length\n    const isConfirmed = confirmations >= Math.floor((peers.length + 1) / 2)',
      ],
    ],
  },
  // S5 has S1's no-op but misses X, which S1 commits in the same term. S1 crashes, and S5 wins without X.
  {
    id: 'log-length-ignored-in-vote',
    challenge: 11,
    description: 'A voter compares only the terms of the last entries.',
    source: 'Raft paper, §5.4.1',
    changes: [['logTerm < ownTerm || (logTerm === ownTerm && logLength < disk.log.length)', 'logTerm < ownTerm']],
  },
]
