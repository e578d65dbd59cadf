import type { Scenario } from '#kit'

const script: Scenario['script'] = [
  { atMs: 1505, do: 'cut', from: 'S1', to: 'S2' },
  { atMs: 5005, do: 'heal' },
]

export const scenario: Scenario = {
  v: 1,
  id: 'A3',
  title: 'Replication conflicts',
  question:
    'Two sites replicate a shared folder. The link between them fails, and a user at each site saves the same file. What happens to the file?',
  sources: [
    {
      title: '[MS-FRS2]: Distributed File System Replication Protocol, §3.3.4.6.2',
      author: 'Microsoft',
      year: 2024,
    },
    {
      title: 'Managing Update Conflicts in Bayou, a Weakly Connected Replicated Storage System, SOSP 1995',
      author: 'Douglas Terry and others',
      year: 1995,
      url: 'https://doi.org/10.1145/224056.224070',
    },
  ],
  model:
    'The write with the higher timestamp wins, as in many systems. Windows DFS Replication compares other fields first and moves the overwritten version to a conflict folder.',
  card: {
    minutes: 7,
    needs: ['single-point-of-failure'],
    terms: ['replica', 'partition', 'last write wins', 'concurrent'],
  },
  protocol: 'register',
  knobs: { syncEveryMs: 500 },
  nodes: [
    { id: 'S1', name: 'Site 1', at: [0.3, 0.58], upright: [0.24, 0.62] },
    { id: 'S2', name: 'Site 2', at: [0.72, 0.58], upright: [0.76, 0.62] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.1, 0.2], upright: [0.24, 0.12] },
    { id: 'c2', name: 'Ben', at: [0.92, 0.2], upright: [0.76, 0.12] },
  ],
  network: {
    delayMs: [30, 30],
    clientDelayMs: [2, 2],
    topology: [
      ['S1', 'S2'],
      ['c1', 'S1'],
      ['c2', 'S2'],
    ],
  },
  seed: 1,
  endMs: 9500,
  pace: 300,
  workload: [
    { atMs: 100, client: 'c1', op: 'write', key: 'budget', value: 'draft', to: 'S1' },
    { atMs: 1000, client: 'c1', op: 'read', key: 'budget', to: 'S1' },
    { atMs: 1000, client: 'c2', op: 'read', key: 'budget', to: 'S2' },
    { atMs: 2000, client: 'c1', op: 'write', key: 'budget', value: 'Ana’s', to: 'S1' },
    { atMs: 2002, client: 'c2', op: 'write', key: 'budget', value: 'Ben’s', to: 'S2' },
    { atMs: 8000, client: 'c1', op: 'read', key: 'budget', to: 'S1' },
  ],
  script,
  stops: [
    {
      when: 4990,
      say: 'Ana and Ben edited the same draft of a budget, and both saves were acknowledged. The link between their sites is about to be restored. The sites will then synchronize their files automatically.',
      ask: 'What does the folder contain after the link is restored?',
      options: [
        { say: 'Both versions of the budget file' },
        { say: 'A warning that two people changed the file' },
        { say: 'Each site has a different version of the budget' },
        { say: 'The same version of the budget file at both sites', right: true },
      ],
      because:
        'The sites keep the version with the higher timestamp, a policy called last write wins. Ben saved 2 ms after Ana, so his version wins. Ana’s version disappears from both sites, and she is not notified.',
    },
    {
      when: 8004,
      say: 'Ana opens her budget and finds Ben’s version. No server crashed, and no guarantee was violated: under last write wins, a later write may overwrite an earlier one.',
    },
  ],
  beats: [
    { atMs: 1004, say: 'Ana and Ben open the same budget at different sites.' },
    { atMs: 1505, say: 'The link between the sites fails.' },
    { atMs: 2006, say: 'Ana and Ben both save, and both writes are acknowledged.' },
    { atMs: 5005, say: 'The link is restored.' },
    { atMs: 5530, say: 'Ben saved 2 ms after Ana, so Site 1 discards her version.' },
    { atMs: 8004, say: 'Ana opens her budget and finds Ben’s version.' },
  ],
  lesson: {
    textbook: 'Replication conflict (last write wins)',
    principle:
      'A second replica protects data if a site is lost. But if both replicas accept writes independently, the writes can conflict.',
    goal: 'Ben saved 2 ms after Ana. Skew one clock so that Ana’s budget overwrites Ben’s.',
    reached: {
      expect: [{ measure: 'laterWriteLosesShare', min: 1, missed: 'Ben’s budget still overwrites Ana’s.' }],
      faultsMax: 1,
      faultKinds: ['skew', 'drift'],
      may: {},
    },
    hint: 'The sites order writes by timestamp, not by real time, and each site takes its timestamps from its own clock.',
    because:
      'Ana’s earlier write gets a timestamp at least as high as Ben’s. Last write wins compares timestamps, not real time.',
    solution: [{ atMs: 50, do: 'skew', node: 'S1', offsetMs: 5000 }, ...script],
    notes:
      'Ask who has ever found a file called “budget (conflicted copy)”. Such a file makes the conflict visible, and the fix does the same: it keeps both versions and lets the users merge them. A single copy would have no conflicts, but one fire would destroy it. Companies often replicate data without ever deciding to: Active Directory, which stores all logins, and DNS, which stores all host names, are replicated between sites by default.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: true },
    { check: 'replicas-converge', holds: true },
    { measure: 'siblings', max: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Keep both versions and let the users choose',
      patch: {
        knobs: { order: 'version vector', after: 'client' },
        stops: [
          {
            when: 8004,
            say: 'Each copy of the budget now has a version vector that records which draft it was based on. Neither copy is based on the other, so each site keeps both, and Ana can see that Ben also changed the file.',
          },
        ],
      },
      expect: [
        { check: 'replicas-converge', holds: true },
        { measure: 'siblings', min: 2, max: 2 },
      ],
      price: { measure: 'siblingsPerRead', says: 'Ana finds two budgets instead of one and has to merge them.' },
    },
  ],
}
