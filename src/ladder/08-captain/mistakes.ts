import type { Mistake } from '../mistake.ts'

export const mistakes: readonly Mistake[] = [
  {
    name: 'begin',
    flaw: 'A server makes itself captain without asking anybody.',
    story: 'together',
    file: 'begin.js',
  },
  {
    name: 'counts-old-votes',
    flaw: 'A vote counts, whichever term it was given for.',
    story: 'lateVotes',
    changes: [[' || term !== disk.term', '']],
  },
  {
    name: 'forgets-own-vote',
    flaw: 'A candidate counts its own vote, and still has one to give.',
    story: 'together',
    changes: [['disk.votedFor = me', 'disk.votedFor = null']],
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
