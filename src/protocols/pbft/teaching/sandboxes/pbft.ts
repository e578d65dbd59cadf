import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import {
  anyServer,
  atStart,
  click,
  crash,
  follower,
  makeByzantine,
  note,
  repeat,
  succeeds,
  type Limit,
} from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../spec.ts'

export const algorithm: Algorithm = {
  name: 'PBFT',
  keywords: 'practical Byzantine fault tolerance',
  summary: 'Three phases of signed votes let 3f\u00A0+\u00A01 replicas order requests, even if f of them lie.',
  scenarios: ['pbft-normal-operation', 'pbft-equivocating-primary', 'pbft-commit-phase'],
  aliases: ['practical BFT', 'practical Byzantine fault tolerance'],
  terms: {
    PBFT: 'Practical Byzantine Fault Tolerance, a protocol in which 3f + 1 replicas order requests even if f of them are Byzantine',
    'pre-prepare': 'in PBFT, the primary’s message that assigns a sequence number to a request',
    'prepared certificate':
      'in PBFT, a PRE-PREPARE and matching PREPAREs from a quorum (2f + 1 of 3f + 1 replicas), which prove that no other request prepared with that sequence number in that view',
    'stable checkpoint': 'in PBFT, a checkpoint whose digest a quorum of replicas has signed',
    'water mark':
      'in PBFT, a bound on the sequence numbers that a replica accepts; both bounds advance with each stable checkpoint',
  },
}

/** The opening request is A. X is left out, because it names a forged request. */
const LETTERS = 'BCDEFGHIJKLMNOPQRSTUVWYZ'

function createRequest(index: number) {
  const round = Math.floor(index / LETTERS.length)
  return {
    op: 'submit',
    client: `c${(index % 2) + 1}`,
    value: `${LETTERS.charAt(index % LETTERS.length)}${round || ''}`,
  }
}

const twoTraitors: Limit<NoteName> = {
  title: 'More than f traitors',
  text: 'Set up makes S1 equivocate. Make S2 equivocate too. Do S3 and S4 still agree?',
  size: 4,
  setUp: [...atStart, makeByzantine('n1', 'equivocate')],
  steps: [makeByzantine(anyServer, 'equivocate')],
  solution: [makeByzantine('n2', 'equivocate')],
  violates: 'agreement',
  answer:
    'PBFT assumes at most f traitors among 3f + 1 replicas: four tolerate only one, so two can make the others disagree.',
}

const noQuorum: Limit<NoteName> = {
  title: 'No quorum',
  text: 'Kill two of the four replicas, then click Submit. Does the request commit?',
  size: 4,
  steps: [...repeat(2, crash(anyServer)), click('Submit')],
  settleMs: 200,
  never: ['committed'],
  answer: 'A quorum is 2f + 1 = 3 of the 4 replicas, so no new request commits while two or more are down.',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Castro and Liskov, 1999',
  figure: { diagram: 'causal', legend: '“v0, #1, A” is view 0, sequence number 1 and request A.' },
  sizes: [4, 5, 7, 10, 13],
  defaultSize: 4,
  setup: (size) => ({
    protocol: 'pbft',
    nodes: size,
    clients: 2,
    // A request takes at most 75 ms. A lost message is resent before the primary is suspected.
    knobs: { clientTimeoutMs: 120, statusMs: 90, viewTimeoutMs: 160 },
    network: { delayMs: [10, 15], clientDelayMs: [10, 15] },
    pace: 18,
    workload: [{ atMs: 0, op: 'submit', client: 'c1', value: 'A' }],
  }),
  requests: [{ label: 'Submit', create: (count) => [createRequest(count - 1)] }],
  keyEvents: ['assigns', 'acceptsPrePrepare', 'prepared', 'committed', 'acceptsResult'],
  tasks: [
    {
      text: 'Click Submit. Follow the three phases.',
      steps: [click('Submit'), note('prepared'), note('committed'), succeeds('submit')],
    },
    {
      text: 'Make a backup lie at random, and click Submit. Can it stop the request?',
      setUp: [],
      steps: [makeByzantine(follower, 'random'), click('Submit'), succeeds('submit')],
      answer: 'The request succeeds, because the correct replicas alone form a quorum.',
    },
    twoTraitors,
  ],
  limits: [twoTraitors, noQuorum],
}
