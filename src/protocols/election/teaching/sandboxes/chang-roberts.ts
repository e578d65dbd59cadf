import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import { pickRunningServer } from '#protocols/sandbox-kit/running-server.ts'
import { anyServer, click, crash, crashDuring, follower, note, type Limit } from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../spec.ts'

export const algorithm: Algorithm = {
  name: 'Chang–Roberts',
  keywords: 'ring election',
  summary: 'Ids travel around a one-way ring. Only the highest id returns to its node, which becomes the leader.',
  scenarios: ['ring-election', 'ring-election-with-a-crash'],
  aliases: ['ring election', 'ring algorithm', 'ring-based election', 'LCR'],
  terms: {
    'ring election':
      'an election in which ids travel around a ring of nodes, and the node with the highest id becomes the leader',
  },
}

const brokenRing: Limit<NoteName> = {
  title: 'Crash that breaks the ring',
  text: 'Leave Skip crashed successors off, and kill a node during an election.',
  knobs: { skipCrashed: false },
  setUp: [click('Start election')],
  steps: [crashDuring({ type: 'election' }, anyServer)],
  violates: 'election-terminates',
  answer:
    'Chang–Roberts assumes that no node crashes: its messages must go around the whole ring, so the election never ends.',
  remedy: 'bully',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Chang and Roberts, 1979',
  figure: { figure: 'cards' },
  sizes: [2, 3, 4, 5, 6, 7, 8, 10, 12],
  defaultSize: 5,
  setup: (size) => ({
    protocol: 'election',
    // Letters cannot be mistaken for the numeric ids.
    nodes: Array.from({ length: size }, (_, i) => ({ id: `n${i + 1}`, name: String.fromCodePoint(65 + i) })),
    clients: 0,
    knobs: { algorithm: 'chang-roberts', order: 'random' },
    network: { delayMs: [8, 10] },
    pace: 7,
    workload: ['n1', `n${Math.floor(size / 2) + 1}`].map((node) => ({ atMs: 2, node, op: 'elect' })),
  }),
  requests: [
    { label: 'Start election', create: (count, world) => [{ op: 'elect', node: pickRunningServer(world, count) }] },
    {
      label: 'Start all',
      restartsRun: true,
      create: (_count, world) =>
        [...new Set(world.nodes.map((_, i) => pickRunningServer(world, i)))].map((node) => ({ op: 'elect', node })),
    },
  ],
  traffic: [
    // A participant refuses to start an election, and a new one would hide the loss of a message.
    (_count, { nodes }, action) => {
      const starter = nodes.find(({ state }) => state.up === 'up' && state.leaf.path !== 'participant')
      return starter && action?.do !== 'drop' ? [{ op: 'elect', node: starter.state.id }] : []
    },
  ],
  keyEvents: ['startsRing', 'replacesSmaller', 'discardsSmaller', 'winsRing', 'learnsLeader'],
  tasks: [
    {
      text: 'Click Start all. Which id gets all the way around the ring?',
      steps: [click('Start all'), note('winsRing')],
      answer: '{node}’s id, {id}, returns. A node never passes on an id below its own.',
    },
    {
      text: 'Turn on Skip crashed successors, kill a node, and click Start election.',
      knobs: { skipCrashed: true },
      steps: [crash(anyServer), click('Start election'), note('skips'), note(['winsRing', 'announcementReturns'])],
      solution: [crash(follower), click('Start election')],
    },
    brokenRing,
  ],
  limits: [brokenRing],
  exploration: {
    size: 5,
    more: [{ workload: ['n1', 'n2', 'n3', 'n4', 'n5'].map((node) => ({ atMs: 2, node, op: 'elect' })) }],
    without: {
      // The two nodes with the highest id start.
      'unique-ids': {
        knobs: { order: 'ascending' },
        workload: ['n3', 'n5'].map((node) => ({ atMs: 2, node, op: 'elect' })),
      },
    },
  },
}
