import type { SolutionMutant } from '../mutant.ts'

export const mutants: readonly SolutionMutant[] = [
  {
    name: 'begin',
    flaw: 'A server that is missing committed entries can become leader.',
    testCase: 'laggard',
    file: 'wrong-no-restriction.js',
  },
  {
    name: 'crosses-out-too-much',
    flaw: 'A delayed message truncates newer entries.',
    testCase: 'overtaken',
    changes: [
      [
        'entries.forEach((entry, i) => {\n    // Truncate the log only at a conflicting entry.\n    if (state.log[from + i]?.term !== entry.term)\n      state.log = [...state.log.slice(0, from + i), entry]\n  })',
        'state.log = [...state.log.slice(0, from), ...entries]',
      ],
    ],
  },
  {
    name: 'figure-8',
    flaw: 'Commits entries of earlier terms by counting replicas (Raft’s Figure 8).',
    testCase: 'figure8',
    changes: [['if (state.log[majorityIndex - 1]?.term !== state.term) return', '']],
  },
  {
    name: 'longest-log-wins',
    flaw: 'Compares logs by length only, ignoring the last term.',
    testCase: 'deposed',
    changes: [
      ['if (lastLogTerm < lastTerm()) return', ''],
      ['lastLogTerm === lastTerm() && ', ''],
    ],
  },
  {
    name: 'reads-alone',
    flaw: 'The leader serves reads locally, although it may have been deposed.',
    testCase: 'deposed',
    changes: [
      [
        "serve('read', handleRequest)",
        "serve('read', (request) => {\nif (state.role !== 'leader') return refuse(request, state.leader)\nconst sure = state.log.slice(0, state.commitIndex)\nreply(request, sure.findLast(({ key }) => key === request.key)?.value)\n})",
      ],
    ],
  },
  {
    name: 'votes-for-anybody',
    flaw: 'Grants its vote without comparing logs.',
    testCase: 'laggard',
    changes: [
      ['if (lastLogTerm < lastTerm()) return', ''],
      ['if (lastLogTerm === lastTerm() && length < state.log.length)\n    return', ''],
    ],
  },
  {
    name: 'votes-for-an-old-term',
    flaw: 'Grants its vote to a candidate from a stale term.',
    testCase: 'lateRequest',
    changes: [['if (term < state.term) return\n  if (state.votedFor', 'if (state.votedFor']],
  },
  {
    name: 'keeps-its-votes',
    flaw: 'Carries votes over to its next election.',
    testCase: 'lateVotes',
    changes: [
      ['state.votes = [me]', ''],
      ["state.role = 'candidate'", "if (state.role !== 'candidate') state.votes = [me]\nstate.role = 'candidate'"],
    ],
  },
  {
    name: 'counts-a-vote-twice',
    flaw: 'A vote that arrives twice counts twice.',
    testCase: 'together',
    changes: [['if (!state.votes.includes(from)) ', '']],
  },
  {
    name: 'compares-what-is-sure',
    flaw: 'Voters compare commit indexes instead of log lengths.',
    testCase: 'laggard',
    changes: [
      ['length: state.log.length', 'length: state.commitIndex'],
      ['length < state.log.length', 'length < state.commitIndex'],
    ],
  },
  {
    name: 'any-entry-of-its-term',
    flaw: 'Commits older entries once it has an entry of its own term, even an unreplicated one.',
    testCase: 'figure8',
    changes: [['state.log[majorityIndex - 1]?.term !==', 'lastTerm() !==']],
  },
  {
    name: 'read-sees-later',
    flaw: 'A read returns a later write that is not committed yet.',
    testCase: 'lateConfirmation',
    changes: [['state.log.slice(0, index)', 'state.log']],
  },
]
