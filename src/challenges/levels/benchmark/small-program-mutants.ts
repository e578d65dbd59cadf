import type { BenchmarkMutant } from './mutant.ts'

export const antiEntropyMutants: readonly BenchmarkMutant[] = [
  // S1 accepts X, and every server gets it. S1 restarts and stores Y at position 0.
  // The version vectors are equal, so no other server gets Y.
  {
    id: 'position-in-memory',
    challenge: 5,
    description: 'The position of the next value in a server’s own stream starts again after a restart.',
    changes: [
      ["track('streams')", "state = { position: 0 }\ntrack('streams')"],
      ['streamOf(me).push(request)', 'streamOf(me)[state.position++] = request'],
    ],
  },
  // During a partition, S1 and S2 get X, and the other servers get Y. Every server has one value,
  // so no server responds to a digest after the partition heals.
  {
    id: 'compares-totals',
    challenge: 5,
    description: 'A server ignores a digest that counts at least as many values as it has.',
    changes: [
      [
        '  const parts = Object',
        '  const total = Object.values(vector).reduce((sum, length) => sum + length, 0)\n  if (total >= Object.values(disk.streams).flat().length) return\n  const parts = Object',
      ],
    ],
  },
  // S5 is isolated for 7 seconds, so its next digest is due after 12.6 seconds. S1 accepts X in that time.
  // S5 still lacks X 3 seconds after the partition heals.
  {
    id: 'unbounded-backoff',
    challenge: 5,
    description: 'The interval between digests doubles without limit while no new values arrive.',
    changes: [
      [
        "  start('sync', SYNC_INTERVAL_MS)\n})",
        "  state.intervalMs = 2 * (state.intervalMs ?? SYNC_INTERVAL_MS)\n  start('sync', state.intervalMs)\n})",
      ],
      [
        "on('delta', ({ parts }) => {\n",
        "on('delta', ({ parts }) => {\n  state.intervalMs = SYNC_INTERVAL_MS\n  start('sync', SYNC_INTERVAL_MS)\n",
      ],
    ],
  },
  // S2 gets X from both S1 and S3, so its copy of S1's stream has length 2. S1 then accepts Y at position 1.
  // S2 never asks for that position.
  {
    id: 'offset-ignored',
    challenge: 5,
    description: 'A server appends a delta without skipping the values that it already has.',
    changes: [['items.slice(stream.length - offset)', 'items']],
  },
]

export const outboxCounterMutants: readonly BenchmarkMutant[] = [
  // S2 applies an increment, and its acknowledgement is lost. S2 restarts and applies the retransmission too.
  {
    id: 'seen-in-memory',
    challenge: 6,
    description: 'The sequence numbers that a server has seen are kept only in memory.',
    changes: [
      [', seen: {} }', ' }\nstate = { seen: {} }'],
      ['disk.seen', 'state.seen'],
    ],
  },
  // Increment 1 is lost, and increment 2 reaches S2. S2 discards and acknowledges the retransmission of increment 1.
  {
    id: 'highest-seq-only',
    challenge: 6,
    description: 'A server discards every increment below the highest sequence number that it has seen.',
    changes: [['!seen.includes(seq)', 'seq > (seen.at(-1) ?? 0)']],
  },
  // S1 acknowledges an add while it is isolated, and restarts. The other servers never get the increment.
  {
    id: 'outbox-in-memory',
    challenge: 6,
    description: 'The outbox is kept only in memory.',
    changes: [
      [' outbox: [], seen: {} }', ' seen: {} }\nstate = { outbox: [] }'],
      { every: 'disk.outbox', by: 'state.outbox' },
    ],
  },
  // Increment 1 is lost, and S2 acknowledges increment 2 before the retransmission. S1 removes both from its outbox.
  {
    id: 'ack-taken-as-cumulative',
    challenge: 6,
    description: 'The sender treats an acknowledgement as covering all earlier increments.',
    changes: [['item.seq === seq', 'item.seq <= seq']],
  },
  // S1 sends increment 1 and restarts. Its next increment also has number 1, so the other servers discard it.
  {
    id: 'seq-in-memory',
    challenge: 6,
    description: 'Sequence numbers start again after a restart.',
    changes: [
      [' lastSeq: 0, outbox: [], seen: {} }', ' outbox: [], seen: {} }\nstate = { lastSeq: 0 }'],
      ['disk.lastSeq', 'state.lastSeq'],
    ],
  },
]

export const fastReadRegisterMutants: readonly BenchmarkMutant[] = [
  // S2's result for S1's first phase is delayed, and S1 restarts. S2 and S3 complete the write X.
  // A read on S1 gets the same ticket, accepts the old result and returns the value from before X.
  {
    id: 'ticket-reused-after-restart',
    challenge: 7,
    description: 'Phase numbers start again after a restart.',
    changes: [['  disk.boots++\n', '']],
  },
  // S1 has stored X, but its calls with X are lost. A read on S1 returns X without a write-back.
  // A later read on S2 and S3 returns the value from before X.
  {
    id: 'no-write-back-of-own-version',
    challenge: 7,
    description: 'A read skips its write-back if the coordinator has the newest version.',
    changes: [['compare(cells[0], newest) === 0', 'compare(phase.cells[me], newest) === 0']],
  },
  // S1 writes X and S2 writes Y concurrently, both with counter 1. Each server keeps its own value.
  // After both writes, reads on S3 return X, Y and X, depending on which server responds first.
  {
    id: 'no-tie-break',
    challenge: 7,
    description: 'Two versions with the same counter are treated as equal.',
    changes: [[' || (a.writer === b.writer ? 0 : a.writer > b.writer ? 1 : -1)', '']],
  },
  // S1's call with X to S3 is delayed, and X completes on S1 and S2. A later write Y completes on S2 and S3.
  // The old call replaces Y on S3, so a read on S1 and S3 returns X.
  {
    id: 'stores-older-offer',
    challenge: 7,
    description: 'A server stores every offered cell, even an older one.',
    changes: [['offer && compare(offer, cellOf(key)) > 0', 'offer']],
  },
  // The query phases of X and Y overlap on S1, so both writes get the same version. S2 gets Y first, and S1 keeps X.
  // After both writes, reads on S3 return X, Y and X, depending on which server responds first.
  {
    id: 'same-version-twice',
    challenge: 7,
    description: 'A write chooses its version without checking the versions that its server has used since the query.',
    changes: [['Math.max(newest.counter, cellOf(request.key).counter) + 1', 'newest.counter + 1']],
  },
  // The results for a read on S1 are delayed. S2 and S3 complete the write X. A second read on S1 joins the first one,
  // and returns the value from before X.
  {
    id: 'read-joins-running-read',
    challenge: 7,
    description: 'A read shares the result of a read of the same key that is still in its query phase.',
    changes: [
      [
        "serve('read', (request) => startPhase(request, null))",
        `serve('read', (request) => {
  const isTwin = (phase) => phase.retries > 0 && !phase.offer && phase.request.op === 'read' && phase.request.key === request.key
  const twin = Object.values(state.phases).find(isTwin)
  if (twin) twin.request.joined.push(request)
  else startPhase({ ...request, joined: [] }, null)
})`,
      ],
      [
        'reply(request, cell.write?.value)',
        '[request, ...request.joined].forEach((each) => reply(each, cell.write?.value))',
      ],
    ],
  },
]

export const statusElectionMutants: readonly BenchmarkMutant[] = [
  // S1 and S2 are candidates of term 1 and cannot reach each other. S3 votes for S1, restarts and votes for S2.
  {
    id: 'choice-in-memory',
    challenge: 8,
    description: 'The vote is kept only in memory.',
    changes: [{ every: 'disk.choice', by: 'state.choice' }],
  },
  // S3's vote for S1 in term 1 is delayed. S1 and S2 start term 2, and S3 votes for S2. S1 counts the old vote.
  {
    id: 'stale-status-counted',
    challenge: 8,
    description: 'A candidate counts a vote from an earlier term.',
    changes: [['if (term < disk.term) return', 'if (term < disk.term && choice !== me) return']],
  },
  // S1 and S2 are candidates of term 1 and cannot reach each other. S3 votes for S1, gets its status as leader,
  // and then votes for S2.
  {
    id: 'choice-cleared-by-leader',
    challenge: 8,
    description: 'A server clears its vote when it gets the status of a leader.',
    changes: [["  if (role === 'leader') {\n", "  if (role === 'leader') {\n    disk.choice = null\n"]],
  },
  // All three servers boot at the same time. They start every term on the same tick, and each votes for itself.
  {
    id: 'fixed-timeout',
    challenge: 8,
    description: 'The election timeout is not random.',
    source: 'Raft paper, §5.2',
    changes: [['4 + Math.floor(Math.random() * 6)', '6']],
  },
  // S1 is the leader of term 1. It gets S2's status for term 2, remains the leader and votes for S2. S2 wins term 2.
  {
    id: 'leader-keeps-role',
    challenge: 8,
    description: 'A leader adopts a higher term without stepping down.',
    changes: [
      [
        "    disk.choice = null\n    state.role = 'follower'\n",
        "    disk.choice = null\n    if (state.role === 'candidate') state.role = 'follower'\n",
      ],
    ],
  },
]

export const pullReplicationMutants: readonly BenchmarkMutant[] = [
  // S1 acknowledges X and restarts. A read arrives before the first fetch, and S1 answers it without X.
  {
    id: 'read-before-watermark-recovers',
    challenge: 9,
    description: 'The leader serves reads after a restart before its high watermark has recovered.',
    source: 'Kafka, KIP-207',
    changes: [['  if (state.highWatermark < state.lengthAtBoot) return\n', '']],
  },
  // S1 is isolated from its followers and appends X. A read returns X. S1 loses its disk, so no log has X.
  {
    id: 'reads-log-end',
    challenge: 9,
    description: 'A read returns records above the high watermark.',
    changes: [['disk.records.slice(0, state.highWatermark)', 'disk.records']],
  },
  // S3 is down. S2 stores X and Y, and S1 acknowledges both. A delayed response with only X truncates Y on S2.
  // S1 loses its disk before the next fetch, so no log has Y.
  {
    id: 'old-response-truncates',
    challenge: 9,
    description: 'A follower replaces its log from the offset of every response, even an old one.',
    changes: [
      [' || offset + records.length <= disk.records.length', ''],
      [
        'disk.records.push(...records.slice(disk.records.length - offset))',
        'disk.records.splice(offset, Infinity, ...records)',
      ],
    ],
  },
  // S1 responds to a fetch with X and acknowledges X. The response is lost, and S1 loses its disk.
  {
    id: 'watermark-advances-on-send',
    challenge: 9,
    description: 'The leader regards records as replicated once it has sent them.',
    changes: [['state.highWatermark < offset;', 'state.highWatermark < disk.records.length;']],
  },
  // S2's fetch makes S1 acknowledge X. A fetch from S3, which lacks X, lowers the high watermark.
  // S1 answers the next read without X.
  {
    id: 'watermark-moves-back',
    challenge: 9,
    description: 'The high watermark follows the latest fetch, even if its offset is lower.',
    changes: [
      [
        'reply(disk.records[state.highWatermark])\n',
        'reply(disk.records[state.highWatermark])\n  state.highWatermark = offset\n',
      ],
    ],
  },
]
