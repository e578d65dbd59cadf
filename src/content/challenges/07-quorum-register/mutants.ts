import type { Mutant } from '../mutant.ts'

export const mutants: readonly Mutant[] = [
  {
    name: 'begin',
    flaw: 'A server answers from its own copy.',
    story: 'missedWrites',
    file: 'starter.js',
  },
  {
    name: 'copies-in-state',
    flaw: 'What other servers tell it is only in its head.',
    story: 'othersRemember',
    changes: [
      [
        '{ asked: {} }',
        '{ asked: {}, copies: {} }\nconst best = (key) => state.copies[key] && isNewer(state.copies[key], disk.prices[key]) ? state.copies[key] : disk.prices[key]',
      ],
      ['disk.prices[request.key]', 'best(request.key)'],
      ['disk.prices[key] ??', 'best(key) ??'],
      ['disk.prices[task.request.key]', 'best(task.request.key)'],
      ['keep(price)', 'if (price && isNewer(price, state.copies[price.key])) state.copies[price.key] = price'],
    ],
  },
  {
    name: 'reader-keeps-nothing',
    flaw: 'A reader counts itself among those that have the price, and does not keep it.',
    story: 'halfWritten',
    changes: [['keep(task.price)', "if (request.op === 'write') keep(task.price)"]],
  },
  {
    name: 'keeps-the-last-to-arrive',
    flaw: 'Whatever arrives last is kept.',
    story: 'lateCopy',
    changes: [
      [' && isNewer(price, disk.prices[price.key])', ''],
      ['task.heard[me] = disk.prices[task.request.key] ?? null', ''],
    ],
  },
  {
    name: 'no-write-back',
    flaw: 'A read answers with the newest that it has heard of, and leaves it where it was.',
    story: 'halfWritten',
    changes: [
      [
        'task.kept = [me]',
        "task.kept = [me]\nif (request.op === 'read') {\ndelete state.asked[id]\nreturn reply(request, newest?.value)\n}",
      ],
      ['task.heard[me] = disk.prices[task.request.key] ?? null', ''],
    ],
  },
  {
    name: 'equal-versions',
    flaw: 'Two servers may give their writes the same version.',
    story: 'twoWriters',
    changes: [[' || (a.n === b.n && a.by > b.by)', '']],
  },
  {
    name: 'one-version-twice',
    flaw: 'Two writes at one server may get the same version.',
    story: 'twoAtOneServer',
    changes: [['task.heard[me] = disk.prices[task.request.key] ?? null', '']],
  },
  {
    name: 'any-answer-counts',
    flaw: 'Requests are kept by their key, so a late answer to one counts for the next.',
    story: 'lateAnswers',
    changes: [{ every: 'request.id', by: 'request.key' }],
  },
  {
    name: 'time-as-version',
    flaw: 'The time of day is the version.',
    story: 'missedWrites',
    changes: [
      ['(newest?.n ?? 0) + 1', 'Date.now()'],
      ['task.heard[me] = disk.prices[task.request.key] ?? null', ''],
    ],
  },
  {
    name: 'equal-numbers-agree',
    flaw: 'A read passes nothing on if two have the same number, though from different writers.',
    story: 'twoHalves',
    changes: [
      [
        'task.kept = [me]',
        "task.kept = [me]\nif (request.op === 'read' && task.heard[me]?.n === price?.n) return reply(request, newest?.value)",
      ],
    ],
  },
  {
    name: 'writer-keeps-it-last',
    flaw: 'A writer keeps its price only at the end, so its next write may get the same version.',
    story: 'twoAtOneServer',
    changes: [
      ['keep(task.price)', ''],
      ['  reply(\n', 'keep(task.price)\nreply('],
    ],
  },
  {
    name: 'numbers-in-state',
    flaw: 'It numbers its questions, and begins at 1 again after a crash.',
    story: 'answersAfterCrash',
    changes: [
      ['asked: {} }', 'asked: {}, count: 0 }'],
      ['const ask = (request) => {', 'const ask = (request) => {\nstate.count++'],
      { every: 'request.id', by: 'state.count' },
    ],
  },
  {
    name: 'read-gives-a-version',
    flaw: 'A read passes on what it has found with a new version, as a write does.',
    story: 'slowReaders',
    changes: [[': newest\n', ': newest && { ...newest, n: newest.n + 1, by: me }\n']],
  },
  {
    name: 'read-tells-its-own',
    flaw: 'A read answers with what its server has by then, and not with what it has passed on.',
    story: 'writeDuringRead',
    changes: [['task.price?.value', 'disk.prices[task.request.key]?.value']],
  },
]
