import type { Scenario } from '#kit'

/** One disk failure every two seconds, twice per server. An empty disk replaces the failed one at once. */
const diskFailures: Scenario['script'] = ['n1', 'n2', 'n3', 'n1', 'n2', 'n3'].map((node, i) => ({
  atMs: 2105 + 2000 * i,
  do: 'wipe',
  node,
}))

export const scenario: Scenario = {
  v: 1,
  id: 'C8',
  title: 'Durability and replica repair',
  question: 'Three disks have failed, one after another, and no data was lost. Why not?',
  sources: [
    {
      title: 'How Complex Systems Fail',
      author: 'Richard I. Cook',
      year: 1998,
      url: 'https://how.complexsystems.fail/',
    },
    {
      title: 'Report of the Presidential Commission on the Space Shuttle Challenger Accident, chapter VI',
      author: 'William P. Rogers and others',
      year: 1986,
    },
  ],
  model:
    'One photo is stored on three replicas. As in Dynamo, a read compares the replicas and updates any that are stale (read repair). There is no background repair, so a photo is repaired only when a client happens to read it.',
  card: {
    minutes: 7,
    needs: ['read-and-write-quorums'],
    terms: ['replica', 'read repair', 'redundancy'],
  },
  protocol: 'quorum',
  knobs: { readQuorum: 2, writeQuorum: 2, repair: 'after-answer' },
  nodes: [
    { id: 'n1', at: [0.3, 0.3] },
    { id: 'n2', at: [0.52, 0.7] },
    { id: 'n3', at: [0.74, 0.3] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.1, 0.66] },
    { id: 'c2', name: 'Report', at: [0.9, 0.66] },
  ],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 16_000,
  pace: 700,
  workload: [
    { atMs: 500, client: 'c1', op: 'write', key: 'photo', value: 'Grandma' },
    { atMs: 1000, every: 1000, untilMs: 8500, client: 'c2', op: 'read', key: 'photo' },
    { atMs: 14_000, client: 'c1', op: 'read', key: 'photo' },
  ],
  script: diskFailures,
  stops: [
    {
      when: 8060,
      say: 'Each of the three disks has failed once and been replaced with an empty one. The photo is still on all three servers.',
      ask: 'Why did the photo survive?',
      options: [
        { say: 'Three-way replication was enough' },
        { say: 'The disks are reliable' },
        { say: 'A reporting job read it and triggered read repair', right: true },
      ],
      because:
        'With three replicas and no repair, the data survives only two disk failures, but three disks failed. A reporting job reads every photo once a second, and each read copies the photo to any replica that is missing it. This is called read repair. The system unintentionally depends on this job.',
    },
    {
      when: 14_030,
      say: 'The reporting job seemed useless and was turned off. Without its reads, read repair stopped. Three more disks have failed, just like the first three, and the photo is lost.',
    },
  ],
  beats: [
    { atMs: 544, say: 'Ana’s photo is stored on three servers.' },
    { atMs: 2106, say: 'S1’s disk fails and is replaced with an empty one.' },
    { atMs: 3032, say: 'A reporting job reads the photo, and read repair restores S1’s copy.' },
    { atMs: 7032, say: 'The disks of S2 and S3 also fail, and later reads restore their copies of the photo.' },
    { atMs: 8500, say: 'The report is no longer used, so the job is turned off.' },
    { atMs: 10_106, say: 'Two more disks have failed, and their copies are not restored.' },
    { atMs: 12_106, say: 'The third disk fails, and the last copy is lost.', isBroken: true },
  ],
  lesson: {
    textbook: 'Read repair and anti-entropy',
    principle:
      'Replication keeps data safe only if lost copies are restored. Read repair restores only the data that is read, so the rest needs anti-entropy.',
    goal: 'Add one request at the right time so that the photo is not lost.',
    reached: {
      expect: [
        { measure: 'ackedLost', max: 0, missed: 'The photo is lost.' },
        { measure: 'ok', max: 11, missed: 'Add only one request.' },
      ],
      faultsMax: 0,
      may: { ask: ['read'] },
    },
    hint: 'The reporting job last read the photo at 8 s. Before which disk failure must the photo be read again?',
    because:
      'A read also repairs the replicas that lack the value. The extra read copies the photo before the last disk that has it fails.',
    solution: [...diskFailures, { atMs: 9000, do: 'op', client: 'c1', op: 'read', key: 'photo' } as const].toSorted(
      (a, b) => a.atMs - b.atMs,
    ),
    notes:
      'Ask the class whether anything in their own systems could be turned off without anyone noticing for a month. A system that works may be working by accident. Before the Challenger disaster, O-rings had been scorched on several flights, and the fact that they had held was taken as evidence that they were safe. Treating the joint as simply sealed was a leaky abstraction. The fix is to make the protection explicit. With anti-entropy, the servers exchange their data once a second. This generates constant traffic, but the protection can no longer be mistaken for an unnecessary job.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { measure: 'ackedLost', min: 1, max: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Anti-entropy: servers synchronize in the background',
      patch: {
        knobs: { scrubEveryMs: 1000 },
        stops: [
          {
            when: 14_030,
            say: 'Six disks have failed, and the reporting job was turned off as before. This time, anti-entropy restored the data on each new disk within a second.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
      price: { words: 'The servers exchange messages every second, even when nothing has changed.' },
    },
  ],
}
