import type { Mutant } from '../mutant.ts'

export const mutants: readonly Mutant[] = [
  {
    name: 'begin',
    flaw: 'All that it knows is only in its head.',
    story: 'blackout',
    file: 'starter.js',
  },
  {
    name: 'figure-8',
    flaw: 'It counts the copies of entries of older terms, too (Raft’s Figure 8).',
    story: 'figure8',
    changes: [['if (disk.log[onMost - 1]?.term !== disk.term) return', '']],
  },
  {
    name: 'confirms-all',
    flaw: 'A leader takes any confirmation for one of its whole log.',
    story: 'lateConfirmation',
    changes: [['Math.max(state.has[from] ?? 0, length)', 'disk.log.length']],
  },
  {
    name: 'keeps-the-tail',
    flaw: 'An entry that differs is replaced, and those after it stay.',
    story: 'staleTail',
    changes: [['disk.log = [...disk.log.slice(0, from + i), entry]', 'disk.log[from + i] = entry']],
  },
  {
    name: 'old-confirmation',
    flaw: 'A leader counts what was confirmed in an earlier term.',
    story: 'secondTerm',
    changes: [["'leader' || term !== disk.term", "'leader'"]],
  },
  {
    name: 'only-the-log',
    flaw: 'Only the log is on paper.',
    story: 'rivals',
    changes: [
      ['term: 0, votedFor: null, ', ''],
      ['state = { ', 'state = { term: 0, votedFor: null, '],
      { every: 'disk.term', by: 'state.term' },
      { every: 'disk.votedFor', by: 'state.votedFor' },
    ],
  },
  {
    name: 'term-in-state',
    flaw: 'Its term is only in its head.',
    story: 'rivals',
    changes: [['term: 0, ', ''], ['state = { ', 'state = { term: 0, '], { every: 'disk.term', by: 'state.term' }],
  },
  {
    name: 'vote-in-state',
    flaw: 'Its vote is only in its head.',
    story: 'rivals',
    changes: [
      [', votedFor: null', ''],
      ['state = { ', 'state = { votedFor: null, '],
      { every: 'disk.votedFor', by: 'state.votedFor' },
    ],
  },
]
