import type { SolutionMutant } from '../apply-mutant.ts'

export const mutants: readonly SolutionMutant[] = [
  {
    name: 'begin',
    flaw: 'Responds before replicating, and never retransmits.',
    testCase: 'mateAway',
    file: 'starter.js',
  },
  {
    name: 'appends-blindly',
    flaw: 'Followers append entries without checking their index.',
    testCase: 'overtaken',
    changes: [['entries.forEach((entry, i) => {\n    disk.log[from + i] = entry\n  })', 'disk.log.push(...entries)']],
  },
  {
    name: 'log-in-state',
    flaw: 'Keeps the log only in memory.',
    testCase: 'blackout',
    changes: [['disk = { log: [] }\nstate = { ', 'state = { log: [], '], { every: 'disk.log', by: 'state.log' }],
  },
  {
    name: 'waits-for-all',
    flaw: 'Waits for all followers instead of a majority.',
    testCase: 'mateAway',
    changes: [['[most - 1]', '[peers.length]']],
  },
  {
    name: 'counts-confirmations',
    flaw: 'Counts every acknowledgement as one more entry, even a duplicate.',
    testCase: 'overboard',
    changes: [['Math.max(state.has[from] ?? 0, length)', 'Math.min(disk.log.length, (state.has[from] ?? 0) + 1)']],
  },
  {
    name: 'waits-for-one-mate',
    flaw: 'Counts only the acknowledgements of S2.',
    testCase: 'mateAway',
    changes: [['lengths.sort((a, b) => b - a)[most - 1]', 'state.has.n2']],
  },
  {
    name: 'forgets-the-unsure',
    flaw: 'The leader truncates uncommitted entries after a crash, although followers may have them.',
    testCase: 'captainTrips',
    changes: [
      ['answer(state.done++)', 'answer(state.done++)\ndisk.sure = state.done'],
      ["on('has',", "on('start', () => { if (me === 'n1') disk.log = disk.log.slice(0, disk.sure ?? 0) })\non('has',"],
    ],
  },
  {
    name: 'read-sees-later',
    flaw: 'A read returns a later write that is not committed yet.',
    testCase: 'overboard',
    changes: [['disk.log.slice(0, place)', 'disk.log']],
  },
]
