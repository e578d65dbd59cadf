import type { SolutionMutant } from '../mutant.ts'

export const mutants: readonly SolutionMutant[] = [
  {
    name: 'begin',
    flaw: 'Never forwards a message.',
    testCase: 'atOnce',
    file: 'starter.js',
  },
  {
    name: 'for-ever',
    flaw: 'Rebroadcasts every message forever.',
    testCase: 'busy',
    file: 'wrong-for-ever.js',
  },
]
