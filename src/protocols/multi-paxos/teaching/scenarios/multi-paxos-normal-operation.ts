import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'F14',
  title: 'Multi-Paxos: normal operation',
  question:
    'Paxos chooses one value. How many messages does each command take if the servers need a whole log of them?',
  sources: [
    {
      title: 'Paxos Made Simple, §3',
      author: 'Leslie Lamport',
      year: 2001,
      url: 'https://lamport.azurewebsites.net/pubs/paxos-simple.pdf',
    },
  ],
  model:
    'Every message takes 10 ms, and none is lost. Each server is a proposer, an acceptor and a learner, and it sends no message to itself. The paper leaves open how a leader is elected and how it announces chosen values. Here S1 starts phase 1 first.',
  card: {
    minutes: 5,
    needs: ['paxos-normal-operation'],
    terms: ['Multi-Paxos', 'ballot', 'leader', 'replicated log', 'state machine replication'],
  },
  protocol: 'multi-paxos',
  knobs: { heartbeatMs: 60 },
  nodes: [
    { id: 'n1', at: [0.42, 0.5] },
    { id: 'n2', at: [0.82, 0.2] },
    { id: 'n3', at: [0.82, 0.8] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.08, 0.22] },
    { id: 'c2', name: 'Ben', at: [0.08, 0.78] },
  ],
  network: { delayMs: [10, 10], clientDelayMs: [10, 10] },
  stage: { table: 'open' },
  seed: 1,
  endMs: 200,
  quietMs: 20,
  pace: 11,
  workload: [
    { atMs: 35, client: 'c1', op: 'write', key: 'x', value: 1 },
    { atMs: 50, client: 'c2', op: 'write', key: 'y', value: 2 },
    { atMs: 90, client: 'c1', op: 'write', key: 'x', value: 3 },
  ],
  script: [],
  stops: [
    {
      when: 40,
      say: 'Multi-Paxos runs one instance of Paxos for each slot of a log. A majority has promised S1’s proposal number, which is called a ballot, so S1 is the leader. Ana’s write is in flight.',
      ask: 'S1 is the leader. How many messages will the three servers send each other for Ana’s write?',
      options: [
        { say: 'Four: two ACCEPT and two ACCEPTED', right: true },
        { say: 'Six: ACCEPT, ACCEPTED and a commit message for each follower' },
        { say: 'Eight: both phases of Paxos again' },
      ],
      because:
        'Phase 1 does not depend on the value, so S1’s one PREPARE covered every slot. Each command needs only phase 2, which takes 2(n − 1) messages among n servers.',
      verdictAtMs: 65,
    },
    {
      when: 62,
      say: 'S1 has proposed Ben’s write for slot 2 before learning that slot 1 is chosen. A leader may have up to α slots in flight, and here α is 8.',
    },
    {
      when: 95,
      say: 'Ana and Ben each got an OK after four message delays. S2 and S3 have accepted both writes, but they do not know that the writes are chosen.',
      ask: 'How do the followers S2 and S3 learn that a slot is chosen?',
      options: [
        { say: 'They ask each other what they have accepted' },
        { say: 'From S1’s next ACCEPT or heartbeat', right: true },
        { say: 'They run phase 1 themselves' },
      ],
      because:
        'Each ACCEPT and heartbeat lists the slots that the leader knows to be chosen. A follower that accepted such a slot in the leader’s ballot already has the chosen value. Some other variants send a separate commit message instead.',
    },
    {
      when: 172,
      say: 'No command followed slot 3, so a heartbeat announced it. All three servers have now executed the same three commands, after only one round of phase 1.',
    },
  ],
  beats: [
    { atMs: 0, say: 'S1 starts phase 1 with ballot 1.' },
    { atMs: 20, say: 'A majority has promised ballot 1, so S1 is the leader.' },
    { atMs: 45, say: 'S1 skips phase 1 and proposes Ana’s write for slot 1.' },
    { atMs: 60, say: 'S1 proposes Ben’s write for slot 2.' },
    { atMs: 65, say: 'S1 learns that slot 1 is chosen, executes it and sends Ana an OK.' },
    { atMs: 80, say: 'S1 learns that slot 2 is chosen, executes it and sends Ben an OK.' },
    { atMs: 100, say: 'S1’s ACCEPT for slot 3 also announces that slots 1 and 2 are chosen.' },
    { atMs: 120, say: 'S1 learns that slot 3 is chosen, executes it and sends Ana an OK.' },
    { atMs: 160, say: 'A heartbeat announces that slot 3 is chosen.' },
  ],
  lesson: {
    textbook: 'Multi-Paxos (stable leader)',
    principle:
      'A Multi-Paxos leader runs phase 1 once for all slots. Each command then takes 2(n − 1) messages between the servers, and the client waits four message delays.',
    notes:
      'Turn off “Stable leader” in the settings. Every command then takes both phases: 4(n − 1) messages and six message delays. Ask why the leader may run phase 1 before it knows the command. The answer is that a proposer picks its value only in phase 2.',
  },
  expect: [
    { check: 'one-value-per-slot', holds: true },
    { check: 'executed-prefixes-agree', holds: true },
    { measure: 'ok', min: 3, max: 3 },
    { measure: 'phase1Rounds', min: 1, max: 1 },
    { measure: 'ackLatencyMs', min: 40, max: 40 },
  ],
}
