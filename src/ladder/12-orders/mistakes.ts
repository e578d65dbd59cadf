import type { Mistake } from '../mistake.ts'

export const mistakes: readonly Mistake[] = [
  {
    name: 'begin',
    flaw: 'An order that is asked for again is done again.',
    story: 'lateOrder',
    file: 'begin.js',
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
]
