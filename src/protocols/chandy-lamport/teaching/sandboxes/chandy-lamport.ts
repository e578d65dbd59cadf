import type { WorldSnapshot } from '#kit'
import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import { pickRunningServer } from '#protocols/sandbox-kit/running-server.ts'
import { anyServer, click, crash, hold, note, type Limit } from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../protocol.ts'

export const algorithm: Algorithm = {
  name: 'Chandy–Lamport',
  keywords: 'distributed snapshots',
  summary: 'Marker messages record a consistent global state while the system keeps running.',
  scenarios: ['chandy-lamport-snapshots'],
  aliases: ['distributed snapshots', 'global snapshots', 'global state'],
  terms: {
    'distributed snapshot':
      'a consistent record of the state of every server and of the messages in flight between them',
  },
}

/** Returns the banks that a client can use. */
const getRunningBanks = (world: WorldSnapshot, client: string): readonly string[] =>
  world.nodes.map((_, index) => pickRunningServer(world, index, client))

const PAYMENT = { atMs: 0, client: 'c1', op: 'pay', key: 'n2', value: 20, to: 'n1' }
const SNAPSHOT = { atMs: 50, client: 'c2', op: 'count', to: 'n2' }

const notFifo: Limit<NoteName> = {
  title: 'Channels that are not FIFO',
  text: 'Use Set up to switch off FIFO channels and delay a payment. Click Take snapshot.',
  rulesOff: ['in-order'],
  setUp: [click('Pay'), hold({ type: 'payment' }, 900)],
  steps: [click('Take snapshot')],
  violates: 'counts-all-money',
  answer:
    'Chandy–Lamport assumes FIFO channels: a marker and a payment changed places, so the snapshot miscounts the money.',
}

const bankCrash: Limit<NoteName> = {
  title: 'Crash of any process',
  text: 'Kill a bank, then click Take snapshot. Does the snapshot complete?',
  steps: [crash(anyServer), click('Take snapshot'), note('begins')],
  settleMs: 1000,
  never: ['finds'],
  answer:
    'Chandy–Lamport assumes that no process fails: a snapshot needs a marker on every channel, so it waits for the crashed bank.',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Chandy and Lamport, 1985',
  figure: { diagram: 'causal', colorsByType: true, clientLanes: false },
  sizes: [2, 3, 4, 5, 6],
  defaultSize: 3,
  setup: (size) => ({
    protocol: 'money',
    nodes: size,
    clients: 2,
    knobs: { clientTimeoutMs: 1000 },
    // The links may reorder messages, because the banks' own rule provides the FIFO channels.
    network: { delayMs: [100, 140], clientDelayMs: [60, 80] },
    pace: 150,
    // The snapshot starts while the payment is in flight.
    workload: [PAYMENT, SNAPSHOT],
  }),
  requests: [
    {
      label: 'Take snapshot',
      create(_count, world) {
        const banks = getRunningBanks(world, 'c2')
        return [{ op: 'count', client: 'c2', to: banks.find((id) => id === 'n2') ?? banks[0] ?? 'n2' }]
      },
    },
    {
      label: 'Pay',
      // The banks take turns, and each pays the next one.
      create: (count, world) => [{ op: 'pay', client: 'c1', value: 5, to: pickRunningServer(world, count, 'c1') }],
    },
  ],
  traffic: ['Take snapshot'],
  keyEvents: ['pays', 'begins', 'countsArrival', 'isCounted', 'finds'],
  tasks: [
    {
      text: 'Click Take snapshot. Does it find all the money?',
      steps: [click('Take snapshot'), note('begins'), note('finds')],
      answer: 'The recorded balances and channels add up to {sum}, which is all the money.',
    },
    {
      text: 'Hold a payment, click Take snapshot, and release the payment. Is it counted?',
      setUp: [click('Pay')],
      steps: [hold({ type: 'payment' }, 500), click('Take snapshot'), note('countsArrival'), note('finds')],
      answer: 'The payment is recorded as the state of its channel, so the total is {sum}.',
    },
    {
      text: 'Use Set up to switch off channel recording. Click Take snapshot during a payment.',
      rulesOff: ['count-what-arrives'],
      setUp: [click('Pay'), hold({ type: 'payment' }, 500)],
      steps: [click('Take snapshot')],
      violates: 'counts-all-money',
    },
  ],
  limits: [notFifo, bankCrash],
  exploration: {
    size: 3,
    more: [
      { workload: [PAYMENT, { ...PAYMENT, key: 'n1', value: 5, to: 'n2' }, SNAPSHOT] },
      { workload: [PAYMENT, { ...PAYMENT, client: 'c3', value: 5 }, SNAPSHOT], clients: 3 },
      { workload: [PAYMENT, SNAPSHOT, SNAPSHOT] },
    ],
  },
}
