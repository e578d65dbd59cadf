import type { SolutionMutant } from '../mutant.ts'

export const mutants: readonly SolutionMutant[] = [
  {
    name: 'begin',
    flaw: 'Becomes leader without an election.',
    testCase: 'together',
    file: 'starter.js',
  },
  {
    name: 'counts-old-votes',
    flaw: 'Counts votes from earlier terms.',
    testCase: 'lateVotes',
    changes: [[' || term !== disk.term', '']],
  },
  {
    name: 'forgets-own-vote',
    flaw: 'Votes for another candidate after voting for itself.',
    testCase: 'together',
    changes: [['disk.votedFor = me', 'disk.votedFor = null']],
  },
  {
    name: 'vote-in-state',
    flaw: 'Keeps its vote only in memory.',
    testCase: 'rivals',
    changes: [
      [', votedFor: null', ''],
      ['state = { ', 'state = { votedFor: null, '],
      { every: 'disk.votedFor', by: 'state.votedFor' },
    ],
  },
  {
    name: 'own-vote-in-state',
    flaw: 'Does not persist its vote when it votes for itself.',
    testCase: 'rivals',
    changes: [
      ['disk.votedFor = me', 'disk.votedFor = null\nstate.candidateTerm = disk.term'],
      ['disk.votedFor = from', 'if (state.candidateTerm === term) return\ndisk.votedFor = from'],
    ],
  },
]
