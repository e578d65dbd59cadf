import type { SolutionMutant } from '../mutant.ts'

export const mutants: readonly SolutionMutant[] = [
  {
    name: 'begin',
    flaw: 'Every server generates the same ids.',
    testCase: 'atOnce',
    file: 'starter.js',
  },
  {
    name: 'counts-in-state',
    flaw: 'Resets its counter after a crash.',
    testCase: 'blackout',
    changes: [{ every: 'disk', by: 'state' }],
  },
  {
    name: 'time-of-day',
    flaw: 'Uses the wall clock as the id, so simultaneous requests collide.',
    testCase: 'atOnce',
    changes: [['-${disk.last}', '-${Date.now()}']],
  },
]
