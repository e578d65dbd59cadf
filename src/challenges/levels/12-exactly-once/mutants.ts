import type { SolutionMutant } from '../mutant.ts'

export const mutants: readonly SolutionMutant[] = [
  {
    name: 'begin',
    flaw: 'Applies a retried request again.',
    testCase: 'lateOrder',
    file: 'wrong-applies-retries.js',
  },
  {
    name: 'answers-too-soon',
    flaw: 'Responds to a retry before its entry is committed.',
    testCase: 'deposed',
    changes: [
      [
        '{\n    // A retry: respond now if committed, otherwise on commit.\n    if (index < state.commitIndex) respond(index)\n    return\n  }',
        'return respond(index)',
      ],
    ],
  },
  {
    name: 'never-answers-again',
    flaw: 'Never responds to a retry.',
    testCase: 'lateOrder',
    changes: [
      [
        'const index = disk.log.findIndex(({ id }) => id === request.id)\n  if (index >= 0) {\n    // A retry: respond now if committed, otherwise on commit.\n    if (index < state.commitIndex) respond(index)\n    return\n  }',
        'if (disk.log.some(({ id }) => id === request.id)) return',
      ],
    ],
  },
  {
    name: 'seen-in-state',
    flaw: 'Keeps its deduplication table only in memory.',
    testCase: 'lateOrder',
    changes: [
      ['commitIndex: 0,', 'commitIndex: 0, seen: {},'],
      ['disk.log.findIndex(({ id }) => id === request.id)', 'state.seen[request.id]'],
      ['index >= 0', 'index !== undefined'],
      ['disk.log.push(', 'state.seen[request.id] = disk.log.length\ndisk.log.push('],
    ],
  },
  {
    name: 'seen-by-the-leader',
    flaw: 'Does not replicate its deduplication table.',
    testCase: 'askedAgain',
    changes: [
      ['log: [] }', 'log: [], seen: {} }'],
      ['disk.log.findIndex(({ id }) => id === request.id)', 'disk.seen[request.id] ?? -1'],
      ['disk.log.push(', 'disk.seen[request.id] = disk.log.length\ndisk.log.push('],
    ],
  },
  {
    name: 'seen-and-crossed-out',
    flaw: 'Treats a request as already applied even though its log entry was truncated.',
    testCase: 'staleTail',
    changes: [
      ['log: [] }', 'log: [], seen: {} }'],
      [
        'const index = disk.log.findIndex',
        "if (request.op === 'append' && disk.seen[request.id] < state.commitIndex) return reply(request)\nconst index = disk.log.findIndex",
      ],
      ['// Truncate the log', 'disk.seen[entry.id] = from + i\n//'],
    ],
  },
  {
    name: 'read-again-tells-nothing',
    flaw: 'Responds to a retried read without a value.',
    testCase: 'lateOrder',
    changes: [['respond(index)\n', 'reply(request)\n']],
  },
  {
    name: 'stamps-anew',
    flaw: 'A new leader rewrites the term of entries past its commit index. Followers truncate them and receive them again one by one. (This would be harmless if the entries were sent in one message, as in the solution.)',
    testCase: 'overtaken',
    file: 'right-paper-style.js',
    changes: [
      [
        "state.role = 'leader'\n",
        "state.role = 'leader'\ndisk.log = disk.log.map((entry, i) => (i < state.commitIndex ? entry : { ...entry, term }))\n",
      ],
    ],
  },
  {
    name: 'match-from-next',
    flaw: 'Sets matchIndex from nextIndex instead of from the acknowledgement.',
    testCase: 'lateConfirmation',
    file: 'right-paper-style.js',
    changes: [['if (match <= state', 'match = Math.min(disk.log.length, state.nextIndex[from])\nif (match <= state']],
  },
  {
    name: 'backs-off-slowly',
    flaw: 'Waits for the next heartbeat after a rejection, so a long gap takes more than 3 seconds to repair.',
    testCase: 'longHistory',
    file: 'right-paper-style.js',
    changes: [['return sendTo(from)', 'return']],
  },
  {
    name: 'stalls-after-late-rejection',
    flaw: 'A late rejection moves nextIndex below matchIndex, and no acknowledgement moves it forward again.',
    testCase: 'longHistory',
    file: 'right-paper-style.js',
    changes: [
      ['if (prev !== state.nextIndex[from] - 1) return', 'if (prev >= state.nextIndex[from]) return'],
      ['Math.max(state.matchIndex[from] + 1, prev)', 'prev'],
    ],
  },
  {
    name: 'forgets-old-requests',
    flaw: 'Recognizes a retry only for 5 seconds.',
    testCase: 'longHistory',
    changes: [
      ['({ id }) => id === request.id', '({ id, at }) => id === request.id && Date.now() - at < 5000'],
      ['...request, term', '...request, at: Date.now(), term'],
    ],
  },
  {
    name: 'confirms-reads-by-id',
    flaw: 'Confirms its leadership under the ID of a read, so replies to one attempt count for a retry and for all reads before it.',
    testCase: 'deposed',
    changes: [
      ['commitIndex: 0,', 'commitIndex: 0, reads: [],'],
      ["  state.role = 'follower'\n", "state.role = 'follower'\nstate.reads = []\n"],
      [
        "serve('read', handleRequest)",
        `serve('read', (request) => {
          if (state.role !== 'leader' || disk.log[state.commitIndex - 1]?.term !== disk.term) return handleRequest(request)
          state.reads.push({ request, acks: { [me]: true } })
          send(peers, 'confirm', { term: disk.term, id: request.id })
        })
        on('confirm', ({ term, id }, from) => term === disk.term && send(from, 'confirmed', { id }))
        on('confirmed', ({ id }, from) => {
          for (const { request, acks } of state.reads) if (request.id === id) acks[from] = true
          const count = state.reads.findLastIndex(({ acks }) => Object.keys(acks).length >= majority) + 1
          const orders = disk.log.slice(0, state.commitIndex).filter(({ op }) => op === 'append')
          for (const { request } of state.reads.splice(0, count))
            reply(request, orders.filter(({ key }) => key === request.key).map(({ value }) => value))
        })`,
      ],
    ],
  },
]
