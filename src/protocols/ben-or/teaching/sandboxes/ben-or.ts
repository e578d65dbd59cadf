import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import {
  anyServer,
  atStart,
  click,
  crashDuring,
  crashMajority,
  note,
  repeat,
  type Limit,
} from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../server.ts'

export const algorithm: Algorithm = {
  name: 'Ben-Or',
  keywords: 'randomized consensus',
  summary:
    'A node that receives no proposed value flips a coin, so the nodes decide with probability 1 without any timeout.',
  scenarios: ['randomized-consensus'],
  aliases: ['BenOr', 'randomized consensus', 'randomised consensus', 'common coin'],
  terms: {
    'randomized consensus': 'consensus in which nodes flip coins, so that they decide with probability 1',
  },
}

const unluckyCoins: Limit<NoteName> = {
  title: 'No bound on the rounds',
  text: 'Use Set up for seven nodes with mixed inputs. Press Play. How many rounds do they need?',
  size: 7,
  knobs: { inputs: '0 1 0 1 0 1 0' },
  steps: [note('reports', { round: 4 })],
  never: ['decides'],
  answer:
    'Ben-Or terminates only with probability 1: round 4 begins with no decision, and the expected rounds can be exponential in n.',
  result: {
    sentence: '{node} began round {round} before any node had decided, although no node had failed.',
    labels: [{ text: 'began round {round}', detail: 'without a decision' }],
  },
}

const noMajority: Limit<NoteName> = {
  title: 'Crash of a majority',
  text: 'Kill a majority of the nodes before any decides.',
  setUp: atStart,
  steps: (servers) => [crashDuring({ type: 'report' }, anyServer), ...crashMajority(servers).slice(1)],
  violates: 'termination',
  answer:
    'Ben-Or assumes at most f < n/2 crashes: with more, a phase never gets its n − f messages, so a survivor waits forever.',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Ben-Or, 1983',
  figure: {
    diagram: 'causal',
    colorsByType: true,
    legend:
      'Counted values precede “→”. Gray arrows are not counted. “?” means no majority. Nodes stop one round after deciding.',
  },
  sizes: [3, 4, 5, 6, 7],
  defaultSize: 3,
  setup: (size) => ({
    protocol: 'ben-or',
    nodes: size,
    clients: 0,
    knobs: { f: Math.floor((size - 1) / 2) },
    network: { delayMs: [7, 12] },
    // With this seed, a node flips a coin in round 1.
    seed: 6,
    pace: 13,
  }),
  requests: [{ label: 'Run again', restartsRun: 'withNewSeed', create: () => [] }],
  traffic: 'rerun',
  keyEvents: ['reports', 'proposesNothing', 'flipsCoin', 'proposesValue', 'decides'],
  tasks: [
    {
      text: 'Click Run again until a node flips a coin. Why does it?',
      steps: [click('Run again'), note('flipsCoin')],
      answer: '{node} counted no proposal with a value, so it picked its next estimate at random.',
    },
    {
      text: 'Kill one node while the reports are in flight. Do the others decide?',
      setUp: atStart,
      steps: (servers) => [
        crashDuring({ type: 'report' }, anyServer),
        ...repeat<NoteName>(servers - 1, note('decides')),
      ],
      answer: 'They decide, because each phase waits for only n − f messages.',
    },
    noMajority,
  ],
  limits: [unluckyCoins, noMajority],
}
