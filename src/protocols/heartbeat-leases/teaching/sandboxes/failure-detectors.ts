import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import { pickRunningServer } from '#protocols/sandbox-kit/running-server.ts'
import { crash, cutOff, drop, note, type Limit } from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../spec.ts'

export const algorithm: Algorithm = {
  name: 'Failure detectors',
  keywords: 'heartbeats, leases',
  summary: 'A node suspects a peer whose heartbeats stop. The peer may only be slow.',
  scenarios: ['failure-detectors', 'partial-partitions', 'failure-detectors-timeouts'],
  aliases: ['failure detection', 'heartbeats'],
}

const falseSuspicion: Limit<NoteName> = {
  title: 'False suspicion',
  text: 'Draw a Partition line to cut off W2. Can the monitor tell that W2 is still running?',
  setUp: [],
  steps: [cutOff('n3'), note('dropped', { peer: 'n3' })],
  never: ['back'],
  shows: ({ nodes }) => nodes.some(({ state }) => state.id === 'n3' && state.up === 'up'),
  answer:
    'A timeout cannot tell a crash from lost or slow heartbeats, so the detector is not accurate: it declares the running W2 dead.',
}

const noLeases: Limit<NoteName> = {
  title: 'Split brain without leases',
  text: 'Use Set up to switch off leases. Use Partition on the link between W1 and the monitor.',
  rulesOff: ['leases'],
  steps: [{ do: 'cut', from: 'n2', to: 'n1' }],
  violates: 'one-owner-per-task',
  answer: 'Without leases, a worker that is falsely declared dead keeps working, so its task has two owners.',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Chandra and Toueg, 1996',
  figure: { diagram: true, spanMs: 360, colorsByType: true, outerLanes: ['n2'] },
  sizes: [3, 4, 5, 6, 7, 9],
  defaultSize: 3,
  setup: (size) => ({
    protocol: 'heartbeat',
    nodes: Array.from({ length: size }, (_, i) => ({ id: `n${i + 1}`, name: i === 0 ? 'Monitor' : `W${i}` })),
    // One worker is a spare. The lease outlasts the timeout, so the monitor has to wait before it reassigns a task.
    knobs: {
      watch: 'first',
      tasks: size - 2,
      beatMs: 50,
      timeoutMs: 120,
      leaseMs: 160,
      workMs: 50,
      clientTimeoutMs: 150,
    },
    network: { delayMs: [10, 15], clientDelayMs: [10, 15] },
    pace: 45,
    // W1 is back before the monitor may reassign its task.
    script: [
      { atMs: 75, do: 'crash', node: 'n2' },
      { atMs: 235, do: 'restart', node: 'n2' },
    ],
  }),
  requests: [
    {
      label: 'Call worker',
      create(count, world) {
        const workers = world.nodes.filter(({ client, state }) => !client && state.role !== 'newcomer').slice(1)
        return [
          {
            op: 'ask',
            key: workers[(count - 1) % workers.length]?.state.id ?? 'n2',
            to: pickRunningServer(world, 0, 'c1'),
          },
        ]
      },
    },
  ],
  // The workers send heartbeats automatically.
  traffic: [],
  keyEvents: ['crash', 'dropped', 'restart', 'back'],
  tasks: [
    {
      text: 'Drop one heartbeat. Is the worker declared dead?',
      steps: [drop({ type: 'beat' })],
      settleMs: 150,
      never: ['dropped'],
      answer: 'The timeout is longer than two intervals, so the next heartbeat arrives in time.',
    },
    {
      text: 'Kill W1. When does its task move?',
      steps: [crash('n2'), note('dropped'), note('handsOver')],
      answer: 'The task moves to {next} only after the timeout, and after the lease has expired.',
    },
    noLeases,
  ],
  limits: [falseSuspicion, noLeases],
}
