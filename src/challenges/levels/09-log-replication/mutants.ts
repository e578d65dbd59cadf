import type { SolutionMutant } from '../mutant.ts'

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
    changes: [['[majority - 1]', '[peers.length]']],
  },
  {
    name: 'counts-confirmations',
    flaw: 'Counts every acknowledgement as one more entry, even a duplicate.',
    testCase: 'overboard',
    changes: [
      ['Math.max(matchIndex[from] ?? 0, length)', 'Math.min(disk.log.length, (state.matchIndex[from] ?? 0) + 1)'],
    ],
  },
  {
    name: 'waits-for-one-mate',
    flaw: 'Counts acknowledgements only from S2.',
    testCase: 'mateAway',
    changes: [['lengths[majority - 1]', 'state.matchIndex.n2']],
  },
  {
    name: 'forgets-the-unsure',
    flaw: 'The leader truncates uncommitted entries after a crash, although followers may have them.',
    testCase: 'captainTrips',
    changes: [
      ['respond(state.commitIndex++)', 'respond(state.commitIndex++)\ndisk.committed = state.commitIndex'],
      [
        "on('ack',",
        "on('start', () => { if (me === 'n1') disk.log = disk.log.slice(0, disk.committed ?? 0) })\non('ack',",
      ],
    ],
  },
  {
    name: 'read-sees-later',
    flaw: 'A read returns a later write that is not committed yet.',
    testCase: 'overboard',
    changes: [['disk.log.slice(0, index)', 'disk.log']],
  },
]
