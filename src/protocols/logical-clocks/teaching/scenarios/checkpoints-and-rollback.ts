import type { Scenario } from '#kit'
import type { NoteName } from '../../process.ts'

const script: Scenario['script'] = [
  { atMs: 880, do: 'crash', node: 'n1' },
  { atMs: 980, do: 'restart', node: 'n1' },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'D14',
  title: 'Checkpoints and rollback recovery',
  question: 'Two processes take checkpoints whenever they like. How much work does one crash undo?',
  sources: [
    {
      title: 'System Structure for Software Fault Tolerance, IEEE Transactions on Software Engineering 1(2)',
      author: 'Brian Randell',
      year: 1975,
    },
    {
      title: 'A Survey of Rollback-Recovery Protocols in Message-Passing Systems, ACM Computing Surveys 34(3)',
      author: 'Elmootazbellah Elnozahy, Lorenzo Alvisi, Yi-Min Wang and David Johnson',
      year: 2002,
    },
  ],
  model:
    'A process that rolls back announces which of its events are undone. It does not execute them again. A message whose receipt is undone is lost; a real system would log it and replay it.',
  card: {
    minutes: 7,
    needs: ['consistent-cuts'],
    terms: ['checkpoint', 'domino effect', 'orphan message', 'recovery line'],
  },
  protocol: 'logical-clocks',
  knobs: { clock: 'none', checkpointing: 'uncoordinated', diagram: 'a * b c; d e * f; d>a b>e f>c' },
  nodes: [
    { id: 'n1', name: 'P1' },
    { id: 'n2', name: 'P2' },
  ],
  clients: 0,
  network: { delayMs: [80, 80] },
  seed: 1,
  endMs: 1400,
  pace: 80,
  stage: { diagram: true },
  script,
  stops: [
    {
      when: 900,
      say: 'P1 has crashed and will restart from its checkpoint C1. A process must roll back if it has received a message whose send is undone.',
      ask: 'How far does P2 roll back when P1 restarts from its checkpoint?',
      options: [
        { say: 'Not at all, because it did not crash' },
        { say: 'To its checkpoint C1' },
        { say: 'To its initial state', right: true },
      ],
      because:
        'P1’s restart undoes the send of m2, so m2 becomes an orphan message. P2 took its checkpoint after it received m2, so that checkpoint is useless. Now watch what P2’s rollback does to P1.',
      verdictAtMs: 1060,
    },
    {
      when: 1240,
      say: 'Both processes are back at the start, although each had a checkpoint. This cascade of rollbacks is the domino effect. The recovery line, the latest consistent set of checkpoints, was the initial state.',
    },
  ],
  beats: [
    { atMs: 130, say: 'P2 sends m1 to P1.' },
    { atMs: 300, say: 'P1 has received m1. It takes a checkpoint and then sends m2.' },
    { atMs: 630, say: 'P2 has received m2. It takes a checkpoint and then sends m3.' },
    { atMs: 880, say: 'P1 crashes after it receives m3.' },
    { atMs: 980, say: 'P1 restarts from C1, which undoes the send of m2.' },
    { atMs: 1060, say: 'P2 rolls back to its initial state, which undoes the send of m1.' },
    {
      atMs: 1140,
      say: 'P1’s checkpoint contains the receipt of m1, so P1 rolls back to its initial state too.',
      isBroken: true,
    },
  ],
  stakes: {
    measure: 'undoneEvents',
    atMost: 1,
    now: ['no event is undone', 'one event is undone', '{count} events are undone'],
  },
  lesson: {
    textbook: 'Domino effect',
    principle:
      'Recovery needs a set of checkpoints that forms a consistent cut. Uncoordinated checkpoints may contain no such set except the initial state.',
    goal: 'Keep the checkpoints uncoordinated. Add a checkpoint so that the crash undoes at most one event.',
    reached: {
      expect: [
        { measure: 'undoneEvents', max: 1, missed: 'The crash undoes {came} events.' },
        { check: 'no-orphans', holds: true, missed: 'The recovery has not reached a consistent state.' },
      ],
      faultsMax: 0,
      keepsFaults: true,
      may: { ask: ['checkpoint'] },
    },
    hint: 'Which undone send starts the cascade? Its process needs a checkpoint after that send.',
    because:
      'A rollback spreads when it undoes the send of a message that was received. A checkpoint after that send stops the domino effect.',
    solution: [{ atMs: 450, do: 'op', node: 'n1', op: 'checkpoint' }, ...script],
    notes:
      'Turn on the cut in the diagram and drag it to the two checkpoints: m2 is an orphan. The fix uses markers, as Chandy–Lamport snapshots do, so checkpoints with the same number form a consistent cut. The other standard fixes are communication-induced checkpoints and message logging.',
  },
  expect: [
    { check: 'no-domino-effect', holds: false },
    { check: 'no-orphans', holds: true },
    { measure: 'undoneEvents', min: 6, max: 6 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Coordinated checkpoints',
      patch: {
        knobs: { checkpointing: 'coordinated' },
        stops: [
          {
            when: { note: 'hasNoOrphan' },
            say: 'Each checkpoint sent a marker, which made the other process take a checkpoint too. P1 restarted from C2 and lost only event c. No send was undone, so P2 keeps its state.',
          },
        ],
      },
      expect: [
        { check: 'no-domino-effect', holds: true },
        { check: 'no-orphans', holds: true },
        { measure: 'undoneEvents', min: 1, max: 1 },
      ],
      price: {
        measure: 'markers',
        says: 'The two checkpoints take 4 markers, and each process saves its state twice.',
      },
    },
  ],
}
