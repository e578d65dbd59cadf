import type { Mistake } from '../mistake.ts'

export const mistakes: readonly Mistake[] = [
  {
    name: 'begin',
    flaw: 'It answers before a mate has the entry, and tells each entry once.',
    story: 'mateAway',
    file: 'begin.js',
  },
  {
    name: 'appends-blindly',
    flaw: 'A mate puts whatever it hears at the end of its log.',
    story: 'overtaken',
    changes: [
      ['entries.forEach((entry, i) => {\n    disk.log[from + i] = entry\n  })', 'disk.log.push(...entries)'],
    ],
  },
  {
    name: 'log-in-state',
    flaw: 'The logs are only in their heads.',
    story: 'blackout',
    changes: [
      ['disk = { log: [] }\nstate = { ', 'state = { log: [], '],
      { every: 'disk.log', by: 'state.log' },
    ],
  },
  {
    name: 'waits-for-all',
    flaw: 'Nobody is answered before all have it.',
    story: 'mateAway',
    changes: [['[most - 1]', '[peers.length]']],
  },
]
