import type { Scenario } from '#kit'

/** Returns a disk from ballot 1 in which slot i writes x = i. Each slot is chosen (`c`), accepted (`a`) or empty. */
const createDisk = (slots: string) => ({
  promised: 1,
  slots: Array.from(slots, (mark, i) => (mark === '.' ? null : { ballot: 1, value: i + 1, chosen: mark === 'c' })),
})

const crash = { atMs: 5, do: 'crash', node: 'n1' } as const
const timeout = { atMs: 20, do: 'timeout', node: 'n2', timer: 'election' } as const

export const scenario: Scenario = {
  v: 1,
  id: 'F15',
  title: 'Multi-Paxos: leader change',
  question: 'The leader crashes with several slots in flight. Which slot does its successor give to the next command?',
  sources: [
    {
      title: 'Paxos Made Simple, §3',
      author: 'Leslie Lamport',
      year: 2001,
      url: 'https://lamport.azurewebsites.net/pubs/paxos-simple.pdf',
    },
  ],
  model:
    'This is the paper’s example with smaller numbers: its slots 135 to 140 are slots 4 to 9 here. The run starts from the disks that S1 left behind as the leader of ballot 1, after several of its messages were lost. Every message takes 10 ms.',
  card: {
    minutes: 9,
    needs: ['multi-paxos-normal-operation', 'paxos-two-proposers'],
    terms: ['Multi-Paxos', 'ballot', 'no-op entry', 'liveness'],
  },
  protocol: 'multi-paxos',
  knobs: { heartbeatMs: 60, clientTimeoutMs: 120 },
  rulesOff: ['fill-gaps'],
  nodes: [
    { id: 'n1', at: [0.6, 0.14], disk: createDisk('cccaaacca') },
    { id: 'n2', at: [0.38, 0.68], disk: createDisk('ccc...cc') },
    { id: 'n3', at: [0.84, 0.68], disk: createDisk('ccca....a') },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.1, 0.3] }],
  network: { delayMs: [10, 10], clientDelayMs: [10, 10] },
  stage: { table: 'wide' },
  seed: 1,
  endMs: 220,
  quietMs: 20,
  pace: 10,
  workload: [{ atMs: 80, client: 'c1', op: 'write', key: 'y', value: 1, to: 'n2' }],
  script: [crash, timeout],
  stops: [
    {
      when: 35,
      say: 'S1 was the leader and has crashed. S2 knows that slots 1–3, 7 and 8 are chosen, and it has started phase 1. S3’s PROMISE reports accepted values for slots 4 and 9.',
      ask: 'S2 knows slots 1–3, 7 and 8, and phase 1 reports values for 4 and 9. In Lamport’s paper, which slot does the next command get?',
      options: [{ say: 'Slot 4' }, { say: 'Slot 5' }, { say: 'Slot 9' }, { say: 'Slot 10', right: true }],
      because:
        'The values in slots 4 and 9 may be chosen, so S2 must propose them again. Slots 5 and 6 are a gap. Some variants give them to the next commands, but the paper’s leader does not wait for commands to fill a gap. New commands follow the last used slot.',
      verdictAtMs: 90,
    },
    {
      when: 62,
      say: 'S2 has learned that slots 4 and 9 are chosen, and it has executed slot 4. It cannot execute slots 7 to 9, because every server must execute the commands in the same order.',
      ask: 'Phase 1 reported no value for slots 5 and 6. What should S2 do about them?',
      options: [
        { say: 'Skip them without a proposal' },
        { say: 'Wait until S1 restarts' },
        { say: 'Get a no-op chosen in each', right: true },
      ],
      because:
        'No acceptor in S2’s majority reported a value for them, so no value is chosen there, and S2 may propose any. Skipping them is unsafe, because a later leader could still get S1’s values chosen. The rule that fills gaps is turned off in this run.',
    },
    {
      when: 112,
      say: 'Ana’s write is chosen in slot 10, but it also waits behind the gap, so she gets no OK. A Raft log cannot have such a gap, because a follower accepts an entry only if it has all earlier ones.',
    },
  ],
  beats: [
    { atMs: 0, say: 'S1 was the leader of ballot 1. Several of its messages were lost.' },
    { atMs: 5, say: 'S1 crashes.' },
    { atMs: 20, say: 'S2 times out and sends one PREPARE for every slot from 4 on.' },
    { atMs: 30, say: 'S3 promises ballot 2 and reports its values for slots 4 and 9.' },
    { atMs: 40, say: 'S2 is the leader and proposes the reported values again.' },
    { atMs: 60, say: 'S2 executes slot 4 and then stops at the empty slot 5.', isBroken: true },
    { atMs: 90, say: 'S2 proposes Ana’s write for slot 10.' },
    { atMs: 110, say: 'Slot 10 is chosen, but S2 cannot execute it.' },
    { atMs: 200, say: 'Ana times out without a response.' },
  ],
  lesson: {
    textbook: 'Multi-Paxos (gaps and no-ops)',
    principle:
      'A new Multi-Paxos leader proposes the highest-ballot value for each open slot that phase 1 reports. It fills the remaining gaps with no-ops, so that later commands can be executed.',
    goal: 'Turn on the missing rule from the start. Then get S1’s writes chosen in slots 5 and 6 instead of no-ops. You may restart S1 and add one fault.',
    reached: {
      expect: [
        { measure: 'noOps', max: 0, missed: 'A no-op was chosen.' },
        { measure: 'ok', min: 1, missed: 'Ana got no OK.' },
      ],
      faultsMax: 1,
      settings: { 'fill-gaps': true },
      may: { change: ['restart'] },
    },
    hint: 'Only S1 has accepted values for slots 5 and 6. S2 uses the first majority of promises that it receives.',
    because:
      'A new leader must propose the values that its majority of promises reports. S1’s promise reports slots 5 and 6, so they need no no-ops.',
    solution: [
      { atMs: 1, do: 'set', rule: 'fill-gaps', on: true },
      crash,
      { atMs: 15, do: 'restart', node: 'n1' },
      timeout,
      { atMs: 25, do: 'drop', from: 'n3', to: 'n2', type: 'promise' },
    ],
    notes:
      'Ask which slots were chosen before the crash. Slots 4 and 9 were, because S1 and S3 had accepted them, although no server knew it. Slots 5 and 6 were not, so either S1’s writes or no-ops are correct there. The takeover needs only 2(n − 1) messages in phase 1, however many slots are open.',
  },
  expect: [
    { check: 'chosen-commands-execute', holds: false },
    { check: 'one-value-per-slot', holds: true },
    { measure: 'ok', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'The new leader fills the gap with no-ops',
      patch: {
        rulesOff: [],
        stops: [
          { when: 45, say: 'S2 proposes the reported values for slots 4 and 9, and no-ops for slots 5 and 6.' },
          {
            when: 122,
            say: 'Once the no-ops were chosen, S2 executed slots 7 to 9. Ana’s write got slot 10, and she has her OK.',
          },
        ],
      },
      expect: [
        { check: 'chosen-commands-execute', holds: true },
        { check: 'one-value-per-slot', holds: true },
        { measure: 'noOps', min: 2, max: 2 },
        { measure: 'ok', min: 1 },
      ],
      price: { measure: 'noOps', says: 'Two slots hold no command, and the later slots wait for both.' },
    },
    {
      id: 'lost-disk',
      title: 'Outside the model: S3 also loses its disk',
      patch: {
        rulesOff: [],
        script: [crash, { atMs: 10, do: 'wipe', node: 'n3' }, timeout],
        stops: [
          {
            when: 52,
            say: 'S1 and S3 had accepted x = 4 for slot 4, so it was chosen. S3 has forgotten that, so S2 took the slot for a gap, and now a no-op is chosen there too. Paxos tolerates crashes, but not the loss of an acceptor’s disk.',
          },
        ],
      },
      expect: [{ check: 'one-value-per-slot', holds: false }],
    },
  ],
}
