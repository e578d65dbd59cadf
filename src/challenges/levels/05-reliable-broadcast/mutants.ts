import type { SolutionMutant } from '../mutant.ts'

export const mutants: readonly SolutionMutant[] = [
  {
    name: 'begin',
    flaw: 'Never retransmits.',
    testCase: 'longCut',
    file: 'wrong-sends-once.js',
  },
  {
    name: 'forgets-whom-to-tell',
    flaw: 'Keeps unacknowledged messages only in memory.',
    testCase: 'aloneAndForgetful',
    changes: [
      ['unacked: {},', ''],
      ['track(', 'state = { unacked: {} }\ntrack('],
      { every: 'disk.unacked', by: 'state.unacked' },
    ],
  },
  {
    name: 'gives-up',
    flaw: 'Stops retransmitting after eight seconds.',
    testCase: 'longCut',
    changes: [
      ['disk.known[news.id] = news', 'disk.known[news.id] = news\ndisk.receivedAt = Date.now()'],
      ['100, () => {', '100, () => {\nif (Date.now() - disk.receivedAt > 8000) disk.unacked = {}'],
    ],
  },
  {
    name: 'confirms-all',
    flaw: 'Treats one acknowledgement as covering all pending messages.',
    testCase: 'lateReceipt',
    changes: [['!ids.includes(id)', 'false']],
  },
]
