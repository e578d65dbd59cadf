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
]
