import type { SolutionMutant } from '../mutant.ts'

export const mutants: readonly SolutionMutant[] = [
  {
    name: 'begin',
    flaw: 'Keeps all state only in memory.',
    testCase: 'blackout',
    file: 'wrong-memory-only.js',
  },
  {
    name: 'figure-8',
    flaw: 'Commits entries of earlier terms by counting replicas (Raft’s Figure 8).',
    testCase: 'figure8',
    changes: [['if (disk.log[majorityIndex - 1]?.term !== disk.term) return', '']],
  },
  {
    name: 'confirms-all',
    flaw: 'Treats any acknowledgement as covering the whole log.',
    testCase: 'lateConfirmation',
    changes: [['Math.max(matchIndex[from] ?? 0, length)', 'disk.log.length']],
  },
  {
    name: 'keeps-the-tail',
    flaw: 'Replaces a conflicting entry but keeps the entries after it.',
    testCase: 'staleTail',
    changes: [['disk.log = [...disk.log.slice(0, from + i), entry]', 'disk.log[from + i] = entry']],
  },
  {
    name: 'old-confirmation',
    flaw: 'Counts acknowledgements from an earlier term.',
    testCase: 'secondTerm',
    changes: [["'leader' || term !== disk.term", "'leader'"]],
  },
  {
    name: 'only-the-log',
    flaw: 'Persists only the log.',
    testCase: 'rivals',
    changes: [
      ['term: 0, votedFor: null, ', ''],
      ['state = {', 'state = { term: 0, votedFor: null, '],
      { every: 'disk.term', by: 'state.term' },
      { every: 'disk.votedFor', by: 'state.votedFor' },
    ],
  },
  {
    name: 'term-in-state',
    flaw: 'Keeps its term only in memory.',
    testCase: 'rivals',
    changes: [['term: 0, ', ''], ['state = {', 'state = { term: 0, '], { every: 'disk.term', by: 'state.term' }],
  },
  {
    name: 'vote-in-state',
    flaw: 'Keeps its vote only in memory.',
    testCase: 'rivals',
    changes: [
      [', votedFor: null', ''],
      ['state = {', 'state = { votedFor: null, '],
      { every: 'disk.votedFor', by: 'state.votedFor' },
    ],
  },
]
