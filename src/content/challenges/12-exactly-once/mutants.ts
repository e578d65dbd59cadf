import type { Mutant } from '../mutant.ts'

export const mutants: readonly Mutant[] = [
  {
    name: 'begin',
    flaw: 'An order that is asked for again is done again.',
    story: 'lateOrder',
    file: 'starter.js',
  },
  {
    name: 'answers-too-soon',
    flaw: 'A request that it has already is answered, sure or not.',
    story: 'deposed',
    changes: [
      [
        '{\n    // It has its place already: answered again, or soon.\n    if (place < state.done) answer(place)\n    return\n  }',
        'return answer(place)',
      ],
    ],
  },
  {
    name: 'never-answers-again',
    flaw: 'A request that it has already is not answered.',
    story: 'lateOrder',
    changes: [
      [
        'const place = disk.log.findIndex(({ id }) => id === request.id)\n  if (place >= 0) {\n    // It has its place already: answered again, or soon.\n    if (place < state.done) answer(place)\n    return\n  }',
        'if (disk.log.some(({ id }) => id === request.id)) return',
      ],
    ],
  },
  {
    name: 'seen-in-state',
    flaw: 'What it has seen is only in its head.',
    story: 'lateOrder',
    changes: [
      ['done: 0 }', 'done: 0, seen: {} }'],
      ['disk.log.findIndex(({ id }) => id === request.id)', 'state.seen[request.id]'],
      ['place >= 0', 'place !== undefined'],
      ['disk.log.push(', 'state.seen[request.id] = disk.log.length\ndisk.log.push('],
    ],
  },
  {
    name: 'seen-by-the-leader',
    flaw: 'Only the server that took an order knows that it has seen it.',
    story: 'askedAgain',
    changes: [
      ['log: [] }', 'log: [], seen: {} }'],
      ['disk.log.findIndex(({ id }) => id === request.id)', 'disk.seen[request.id] ?? -1'],
      ['disk.log.push(', 'disk.seen[request.id] = disk.log.length\ndisk.log.push('],
    ],
  },
  {
    name: 'seen-and-crossed-out',
    flaw: 'An order that was crossed out still counts as seen.',
    story: 'staleTail',
    changes: [
      ['log: [] }', 'log: [], seen: {} }'],
      [
        'const place = disk.log.findIndex',
        "if (request.op === 'append' && disk.seen[request.id] < state.done) return reply(request)\nconst place = disk.log.findIndex",
      ],
      ['// Only what differs', 'disk.seen[entry.id] = from + i\n//'],
    ],
  },
  {
    name: 'read-again-tells-nothing',
    flaw: 'A read that is asked for again is answered as an order is, with nothing.',
    story: 'lateOrder',
    changes: [['answer(place)\n', 'reply(request)\n']],
  },
  {
    name: 'stamps-anew',
    flaw: 'A new leader gives its own term to all that it does not know to be sure. Followers cross that out, and get it back entry by entry. (Sent in one message, as the solution does, it would do no harm.)',
    story: 'overtaken',
    file: 'right-as-in-the-paper.js',
    changes: [
      [
        "state.role = 'leader'\n",
        "state.role = 'leader'\ndisk.log = disk.log.map((entry, i) => (i < state.commitIndex ? entry : { ...entry, term }))\n",
      ],
    ],
  },
  {
    name: 'match-from-next',
    flaw: 'A leader takes any confirmation for one of the entry that it would send next.',
    story: 'lateConfirmation',
    file: 'right-as-in-the-paper.js',
    changes: [['if (match <= state', 'match = Math.min(disk.log.length, state.nextIndex[from])\nif (match <= state']],
  },
]
