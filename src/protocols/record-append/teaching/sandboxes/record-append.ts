import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import { click, drop, note, succeeds, wait, type Limit } from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../protocol.ts'

export const algorithm: Algorithm = {
  name: 'Record append',
  keywords: 'GFS',
  summary: 'Clients append records at least once, so replicas can contain duplicates and padding.',
  scenarios: ['gfs-record-append'],
  aliases: ['GFS', 'Google File System'],
  terms: {
    'record append':
      'an operation that atomically appends a record to a file, even while other clients are appending to it',
  },
}

const retry: Limit<NoteName> = {
  title: 'Duplicates and gaps',
  text: 'After Set up, drop a record in flight to a replica. Find the gap and the duplicate.',
  setUp: [click('Append')],
  steps: [drop({ type: 'put' }), note('leavesGap')],
  answer:
    'Record append is at least once, and replicas may differ: the retry gets a new offset, so {node} has a gap at offset {place}.',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Ghemawat, Gobioff and Leung, 2003',
  figure: { table: 'open', answers: { read: '{answer}' } },
  sizes: [2, 3, 4, 5, 7],
  defaultSize: 3,
  setup: (size) => ({
    protocol: 'record-append',
    nodes: size,
    // Both clients know the primary, so they send their retries there.
    clients: [
      { id: 'c1', disk: ['n1'] },
      { id: 'c2', disk: ['n1'] },
    ],
    knobs: { clientTimeoutMs: 80, clientRetries: 3 },
    // With this seed, the lossy link loses the first record, and the retry leaves a gap and duplicates.
    seed: 48,
    network: { delayMs: [12, 18], clientDelayMs: [10, 15], links: [{ from: 'n1', to: `n${size}`, lossPct: 5 }] },
    pace: 30,
    workload: [
      { atMs: 0, client: 'c1', op: 'append', value: 'a' },
      { atMs: 200, client: 'c1', op: 'append', value: 'b' },
      { atMs: 200, client: 'c2', op: 'append', value: 'c' },
      { atMs: 320, client: 'c2', op: 'read', to: `n${size}` },
    ],
  }),
  requests: [
    { label: 'Append', create: (count) => [{ client: 'c1', op: 'append', value: `r${count}`, to: 'n1' }] },
    {
      label: 'Append concurrently',
      create: (count) => [
        { client: 'c1', op: 'append', value: `a${count}`, to: 'n1' },
        { client: 'c2', op: 'append', value: `b${count}`, to: 'n1' },
      ],
    },
    {
      label: 'Read',
      // Reads from the running replicas in turn, because their files can differ.
      create(count, { nodes }) {
        const replicas = nodes.filter(({ state }) => state.role === 'server' && state.up === 'up')
        return [{ client: 'c2', op: 'read', to: replicas[count % replicas.length]?.state.id ?? 'n1' }]
      },
    },
  ],
  traffic: ['Append'],
  keyEvents: ['places', 'clientAsksAgain', 'leavesGap', 'done'],
  tasks: [
    {
      text: 'Click Append concurrently. Who picks the offsets?',
      steps: [click('Append concurrently'), note('places'), note('places'), succeeds('append')],
      answer: 'The primary, {node}, picks the offset of each record for all replicas.',
    },
    retry,
    {
      text: 'Use Set up to switch off the check for duplicates. Drop a record, then click Read.',
      rulesOff: ['readers-check'],
      setUp: [click('Append')],
      steps: [drop({ type: 'put' }), note('done'), wait(20), click('Read'), succeeds('read')],
      violates: 'counted-once',
    },
  ],
  limits: [retry],
}
