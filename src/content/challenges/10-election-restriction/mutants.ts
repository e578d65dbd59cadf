import type { Mutant } from '../mutant.ts'

export const mutants: readonly Mutant[] = [
  {
    name: 'begin',
    flaw: 'A server that has missed writes may come to lead.',
    story: 'laggard',
    file: 'starter.js',
  },
  {
    name: 'crosses-out-too-much',
    flaw: 'A late message cuts the log back to what it knew.',
    story: 'overtaken',
    changes: [
      [
        'entries.forEach((entry, i) => {\n    // Only what differs is crossed out, and all that follows it.\n    if (state.log[from + i]?.term !== entry.term)\n      state.log = [...state.log.slice(0, from + i), entry]\n  })',
        'state.log = [...state.log.slice(0, from), ...entries]',
      ],
    ],
  },
  {
    name: 'figure-8',
    flaw: 'It counts the copies of entries of older terms, too (Raft’s Figure 8).',
    story: 'figure8',
    changes: [['if (state.log[onMost - 1]?.term !== state.term) return', '']],
  },
  {
    name: 'longest-log-wins',
    flaw: 'The longer log wins, however old it is.',
    story: 'deposed',
    changes: [
      ['if (last < lastTerm()) return', ''],
      ['last === lastTerm() && ', ''],
    ],
  },
  {
    name: 'reads-alone',
    flaw: 'A leader answers reads by itself, though it may be deposed.',
    story: 'deposed',
    changes: [
      [
        "serve('read', take)",
        "serve('read', (request) => {\nif (state.role !== 'leader') return refuse(request, state.leader)\nconst sure = state.log.slice(0, state.done)\nreply(request, sure.findLast(({ key }) => key === request.key)?.value)\n})",
      ],
    ],
  },
  {
    name: 'votes-for-anybody',
    flaw: 'It votes for whoever asks first.',
    story: 'laggard',
    changes: [
      ['if (last < lastTerm()) return', ''],
      ['if (last === lastTerm() && length < state.log.length) return', ''],
    ],
  },
  {
    name: 'votes-for-an-old-term',
    flaw: 'It gives its vote of the present term to a candidate of an older one.',
    story: 'lateRequest',
    changes: [['if (term < state.term) return\n  if (state.votedFor', 'if (state.votedFor']],
  },
  {
    name: 'keeps-its-votes',
    flaw: 'A candidate that stands again keeps the votes that it has.',
    story: 'lateVotes',
    changes: [
      ['state.votes = [me]', ''],
      ["state.role = 'candidate'", "if (state.role !== 'candidate') state.votes = [me]\nstate.role = 'candidate'"],
    ],
  },
  {
    name: 'counts-a-vote-twice',
    flaw: 'A vote that arrives twice counts twice.',
    story: 'together',
    changes: [['if (!state.votes.includes(from)) ', '']],
  },
  {
    name: 'compares-what-is-sure',
    flaw: 'Voters compare how much they know to be sure, and not how much they hold.',
    story: 'laggard',
    changes: [
      ['length: state.log.length', 'length: state.done'],
      ['length < state.log.length', 'length < state.done'],
    ],
  },
  {
    name: 'any-entry-of-its-term',
    flaw: 'It counts copies of older entries as soon as it has one of its own term, copied or not.',
    story: 'figure8',
    changes: [['state.log[onMost - 1]?.term !==', 'lastTerm() !==']],
  },
  {
    name: 'read-sees-later',
    flaw: 'A read tells of a write that stands after it, and is not sure yet.',
    story: 'lateConfirmation',
    changes: [['state.log.slice(0, place)', 'state.log']],
  },
]
