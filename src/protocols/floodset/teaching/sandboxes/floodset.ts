import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import { atStart, click, crashWhileSending, cutOff, note, repeat, type Limit } from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../protocol.ts'

export const algorithm: Algorithm = {
  name: 'FloodSet',
  keywords: 'synchronous consensus, f + 1 rounds',
  summary:
    'Nodes exchange all the values they know for f\u00A0+\u00A01 synchronous rounds, and then decide the minimum.',
  scenarios: ['floodset'],
  aliases: ['flood set', 'flooding consensus', 'synchronous consensus', 'round lower bound'],
  terms: {
    FloodSet: 'a consensus algorithm in which nodes exchange all known values for f + 1 synchronous rounds',
  },
}

const partition: Limit<NoteName> = {
  title: 'Network partition',
  text: 'Draw a Partition line to cut off S1 before its first messages arrive. Do all agree?',
  setUp: atStart,
  steps: [cutOff('n1')],
  violates: 'agreement',
  answer:
    'FloodSet assumes a synchronous system, in which every message arrives within its round: without that, nodes decide differently.',
  remedy: 'paxos',
}

const tooManyCrashes: Limit<NoteName> = {
  title: 'A crash in every round',
  text: 'Set up 2 rounds. Kill S1 while sending to S2. In round 2, kill S2 while sending to S3.',
  knobs: { rounds: 2 },
  setUp: atStart,
  steps: [crashWhileSending('n1', ['n2']), note('floods', { round: 2 }), crashWhileSending('n2', ['n3'])],
  violates: 'agreement',
  answer:
    'Tolerating f crashes takes f + 1 rounds: two crashes in two rounds can leave the sets W different, so the nodes disagree.',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Lynch, 1996',
  figure: { diagram: 'causal', legend: 'W is the set of values that a node knows.' },
  sizes: [3, 4, 5, 6, 7],
  defaultSize: 4,
  setup: (size) => ({
    protocol: 'floodset',
    nodes: size,
    clients: 0,
    knobs: { f: Math.min(2, size - 2) },
    // The messages are in flight for most of a round, so there is time to crash their sender.
    network: { delayMs: [13, 16] },
    pace: 14,
    endMs: 110,
  }),
  requests: [{ label: 'Run again', restartsRun: 'withNewSeed', create: () => [] }],
  traffic: 'rerun',
  faultMaps: ['crash'],
  keyEvents: ['floods', 'learns', 'floods', 'floods', 'decides'],
  tasks: [
    {
      text: 'Click Run again. Which value do the nodes decide?',
      steps: [click('Run again'), note('decides')],
      answer: 'After f + 1 rounds, each node decides the minimum of its set W, here {value}.',
    },
    {
      text: 'Kill S1 while sending, so that only S2 hears it. Do the others still agree?',
      setUp: atStart,
      steps: (servers) => [
        crashWhileSending('n1', ['n2']),
        ...repeat<NoteName>(Math.min(3, servers - 1), note('decides')),
      ],
      settleMs: 1,
      answer: 'They agree. With at most f crashes, one round has none and makes all sets equal.',
    },
    tooManyCrashes,
  ],
  limits: [partition, tooManyCrashes],
}
