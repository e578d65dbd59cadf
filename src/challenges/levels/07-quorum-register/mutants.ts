import type { SolutionMutant } from '../mutant.ts'

export const mutants: readonly SolutionMutant[] = [
  {
    name: 'begin',
    flaw: 'Reads only its local replica.',
    testCase: 'missedWrites',
    file: 'starter.js',
  },
  {
    name: 'copies-in-state',
    flaw: 'Keeps replicated values only in memory.',
    testCase: 'othersRemember',
    changes: [
      [
        '{ pending: {} }',
        '{ pending: {}, copies: {} }\nconst best = (key) => state.copies[key] && isNewer(state.copies[key], disk.prices[key]) ? state.copies[key] : disk.prices[key]',
      ],
      ['disk.prices[request.key]', 'best(request.key)'],
      ['disk.prices[key] ??', 'best(key) ??'],
      ['disk.prices[task.request.key]', 'best(task.request.key)'],
      ['store(price)', 'if (price && isNewer(price, state.copies[price.key])) state.copies[price.key] = price'],
    ],
  },
  {
    name: 'reader-keeps-nothing',
    flaw: 'Counts itself in the write-back quorum without storing the value.',
    testCase: 'halfWritten',
    changes: [['store(task.price)', "if (request.op === 'write') store(task.price)"]],
  },
  {
    name: 'keeps-the-last-to-arrive',
    flaw: 'Stores the last value to arrive, ignoring versions.',
    testCase: 'lateCopy',
    changes: [
      [' && isNewer(price, disk.prices[price.key])', ''],
      ['task.responses[me] = disk.prices[task.request.key] ?? null', ''],
    ],
  },
  {
    name: 'no-write-back',
    flaw: 'Skips the write-back phase of a read.',
    testCase: 'halfWritten',
    changes: [
      [
        'task.acks = [me]',
        "task.acks = [me]\nif (request.op === 'read') {\ndelete state.pending[id]\nreturn reply(request, newest?.value)\n}",
      ],
      ['task.responses[me] = disk.prices[task.request.key] ?? null', ''],
    ],
  },
  {
    name: 'equal-versions',
    flaw: 'Does not break ties between equal versions from two servers.',
    testCase: 'twoWriters',
    changes: [[' || (a.n === b.n && a.by > b.by)', '']],
  },
  {
    name: 'one-version-twice',
    flaw: 'Two writes at one server may get the same version.',
    testCase: 'twoAtOneServer',
    changes: [['task.responses[me] = disk.prices[task.request.key] ?? null', '']],
  },
  {
    name: 'any-answer-counts',
    flaw: 'Tracks requests by key, so a late response is mistaken for a response to the next request.',
    testCase: 'lateAnswers',
    changes: [{ every: 'request.id', by: 'request.key' }],
  },
  {
    name: 'time-as-version',
    flaw: 'Uses the wall clock as the version.',
    testCase: 'missedWrites',
    changes: [
      ['(newest?.n ?? 0) + 1', 'Date.now()'],
      ['task.responses[me] = disk.prices[task.request.key] ?? null', ''],
    ],
  },
  {
    name: 'equal-numbers-agree',
    flaw: 'Skips the write-back if the version numbers match but the writers differ.',
    testCase: 'twoHalves',
    changes: [
      [
        'task.acks = [me]',
        "task.acks = [me]\nif (request.op === 'read' && task.responses[me]?.n === price?.n) return reply(request, newest?.value)",
      ],
    ],
  },
  {
    name: 'writer-keeps-it-last',
    flaw: 'Stores a write locally only at the end, so its next write may get the same version.',
    testCase: 'twoAtOneServer',
    changes: [
      ['store(task.price)', ''],
      ['  reply(\n', 'store(task.price)\nreply('],
    ],
  },
  {
    name: 'numbers-in-state',
    flaw: 'Reuses request numbers after a crash.',
    testCase: 'answersAfterCrash',
    changes: [
      ['pending: {} }', 'pending: {}, count: 0 }'],
      ['const handleRequest = (request) => {', 'const handleRequest = (request) => {\nstate.count++'],
      { every: 'request.id', by: 'state.count' },
    ],
  },
  {
    name: 'read-gives-a-version',
    flaw: 'Increments the version in the write-back of a read.',
    testCase: 'slowReaders',
    changes: [[': newest\n', ': newest && { ...newest, n: newest.n + 1, by: me }\n']],
  },
  {
    name: 'read-tells-its-own',
    flaw: 'Returns its latest local value instead of the one that it wrote back.',
    testCase: 'writeDuringRead',
    changes: [['task.price?.value', 'disk.prices[task.request.key]?.value']],
  },
]
