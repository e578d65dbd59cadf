import type { Mutant } from '../mutant.ts'

export const mutants: readonly Mutant[] = [
  {
    name: 'begin',
    flaw: 'It answers before a mate has the entry, and tells each entry once.',
    story: 'mateAway',
    file: 'starter.js',
  },
  {
    name: 'appends-blindly',
    flaw: 'A mate puts whatever it hears at the end of its log.',
    story: 'overtaken',
    changes: [['entries.forEach((entry, i) => {\n    disk.log[from + i] = entry\n  })', 'disk.log.push(...entries)']],
  },
  {
    name: 'log-in-state',
    flaw: 'The logs are only in their heads.',
    story: 'blackout',
    changes: [['disk = { log: [] }\nstate = { ', 'state = { log: [], '], { every: 'disk.log', by: 'state.log' }],
  },
  {
    name: 'waits-for-all',
    flaw: 'Nobody is answered before all have it.',
    story: 'mateAway',
    changes: [['[most - 1]', '[peers.length]']],
  },
  {
    name: 'counts-confirmations',
    flaw: 'Each confirmation counts for one more entry, also one that comes twice.',
    story: 'overboard',
    changes: [['Math.max(state.has[from] ?? 0, length)', 'Math.min(disk.log.length, (state.has[from] ?? 0) + 1)']],
  },
  {
    name: 'waits-for-one-mate',
    flaw: 'Only the copies of S2 count.',
    story: 'mateAway',
    changes: [['lengths.sort((a, b) => b - a)[most - 1]', 'state.has.n2']],
  },
  {
    name: 'forgets-the-unsure',
    flaw: 'After a crash the captain crosses out what was not sure, though it may yet be confirmed.',
    story: 'captainTrips',
    changes: [
      ['answer(state.done++)', 'answer(state.done++)\ndisk.sure = state.done'],
      ["on('has',", "on('start', () => { if (me === 'n1') disk.log = disk.log.slice(0, disk.sure ?? 0) })\non('has',"],
    ],
  },
  {
    name: 'read-sees-later',
    flaw: 'A read tells of a write that stands after it, and is not sure yet.',
    story: 'overboard',
    changes: [['disk.log.slice(0, place)', 'disk.log']],
  },
]
