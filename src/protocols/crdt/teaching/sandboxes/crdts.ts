import { sum, type WorldSnapshot } from '#kit'
import type { Algorithm, AlgorithmSandbox, SandboxRequest } from '#protocols/sandbox-kit/definition.ts'
import { byFaultOrRepair } from '#protocols/sandbox-kit/fault-traffic.ts'
import { pickRunningServer } from '#protocols/sandbox-kit/running-server.ts'
import {
  click,
  cutOff,
  heal,
  note,
  repeat,
  succeeds,
  wait,
  listNotes,
  type Limit,
  type LimitResultFinder,
} from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../replica.ts'

export const algorithm: Algorithm = {
  name: 'CRDTs',
  keywords: 'eventual consistency',
  summary: 'Replicas accept updates independently and converge when they merge their states.',
  scenarios: ['crdt-counters'],
  aliases: ['conflict-free replicated data types', 'G-Counter', 'OR-Set'],
  terms: {
    CRDT: 'conflict-free replicated data type, a data type whose replicas can be merged in any order with the same result',
  },
}

/** Returns a request that the two clients and the running replicas take turns to handle. */
const createRequest = (
  label: string,
  operation: { op: string; key: string; value?: number | string },
): SandboxRequest => ({
  label,
  create(count, world) {
    const client = `c${2 - (count % 2)}`
    return [{ ...operation, client, to: pickRunningServer(world, count, client) }]
  },
})

const increment = createRequest('Increment', { op: 'increment', key: 'x', value: 1 })
const readCounter = createRequest('Read counter', { op: 'count', key: 'x' })

/** Returns true if the last read is below the increments that were acknowledged before it, minus all decrements. */
function missesIncrement({ operations }: WorldSnapshot): boolean {
  const read = operations.findLast(({ op, outcome }) => op.op === 'count' && outcome === 'ok')
  if (!read) return false

  const changes = operations.map(({ op, outcome, returnedAt = Infinity }) => {
    if (op.op === 'decrement') return -Number(op.value)
    return op.op === 'increment' && outcome === 'ok' && returnedAt < read.calledAt ? Number(op.value) : 0
  })
  return Number(read.value) < sum(changes)
}

const findNegativeMerge: LimitResultFinder<NoteName> = ([clicked], trace) => {
  const merges = listNotes(trace.slice(clicked?.id), 'merged')
  const event = merges.find(({ values }) => String(values['after']).includes('x = -'))
  if (!event) return undefined

  return {
    event,
    sentence: 'Each replica checked the limit of 0 against only its own state, so a merge took {node} to {after}.',
    labels: [{ text: 'merged to {after}', detail: 'below 0', look: 'wrong' }],
  }
}

const invariant: Limit<NoteName> = {
  title: 'No global invariants',
  text: 'After Set up, each replica refuses to go below 0. Quickly click Decrement 8 times.',
  knobs: { limit: 'local' },
  steps: [click('Decrement'), note('merged')],
  solution: repeat(8, click('Decrement')),
  measure: { id: 'leastCount', max: -1 },
  answer:
    'CRDTs guarantee convergence, but not invariants: each replica checks only its own state, so the merged counter goes below 0.',
  result: findNegativeMerge,
}

const staleRead: Limit<NoteName> = {
  title: 'Stale read',
  text: 'Partition off S3 and Ben. Click Increment, wait ten seconds, then click Read counter.',
  size: 3,
  steps: [
    cutOff('n3', 'c2'),
    click('Increment'),
    succeeds('increment'),
    wait(250),
    click('Read counter'),
    succeeds('count'),
  ],
  shows: missesIncrement,
  answer: 'CRDTs are only eventually consistent: a read uses one replica, so it can miss an acknowledged update.',
  remedy: 'raft',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Shapiro, Preguiça, Baquero and Zawirski, 2011',
  figure: { figure: 'cards' },
  sizes: [2, 3, 4, 5, 7],
  defaultSize: 3,
  setup: (size) => ({
    protocol: 'crdt',
    nodes: size,
    clients: 2,
    knobs: { gossip: 'state', gossipMs: 120, fanout: 1, clientTimeoutMs: 200 },
    network: { delayMs: [18, 25], clientDelayMs: [13, 16] },
    pace: 25,
    workload: [
      { atMs: 0, client: 'c1', op: 'increment', key: 'x', value: 2, to: 'n1' },
      { atMs: 10, client: 'c2', op: 'increment', key: 'x', value: 3, to: 'n2' },
      { atMs: 250, client: 'c2', op: 'increment', key: 'x', value: 1, to: `n${size}` },
    ],
  }),
  requests: [
    increment,
    createRequest('Decrement', { op: 'decrement', key: 'x', value: 1 }),
    readCounter,
    createRequest('Add element', { op: 'add', key: 's', value: 'a' }),
    createRequest('Remove element', { op: 'remove', key: 's', value: 'a' }),
  ],
  traffic: [byFaultOrRepair({ fault: increment.create, repair: readCounter.create })],
  keyEvents: ['return', 'return', 'merged', 'merged'],
  tasks: [
    {
      text: 'Click Increment twice. Watch the entries merge.',
      steps: [click('Increment'), click('Increment'), succeeds('increment'), note('merged')],
    },
    {
      text: 'Partition the replicas, click Increment twice, and heal. Is an increment lost?',
      steps: [
        cutOff('n3', 'c2'),
        click('Increment'),
        click('Increment'),
        succeeds('increment'),
        wait(100),
        heal,
        note('merged'),
      ],
      settleMs: 150,
      answer: 'Each replica counts in its own entry, so a merge loses no increment.',
    },
    {
      text: 'Use Set up to switch off one entry per replica. Quickly click Increment twice.',
      rulesOff: ['own-entry'],
      steps: [click('Increment'), click('Increment')],
      violates: 'nothing-is-forgotten',
    },
  ],
  limits: [invariant, staleRead],
}
