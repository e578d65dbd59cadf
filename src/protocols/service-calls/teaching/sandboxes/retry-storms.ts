import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import { click, cutOff, heal, note, succeeds, wait, type Limit } from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../spec.ts'

export const algorithm: Algorithm = {
  name: 'Retry storms',
  keywords: 'backoff, retry budget, circuit breaker',
  summary: 'Retries can keep a service overloaded after a fault has ended. The caller has to limit them.',
  scenarios: ['retries-under-load'],
  aliases: ['circuit breaker'],
  terms: {
    'retry storm': 'an overload in which calls time out and are retried, and the retries cause further timeouts',
    'metastable failure': 'a failure that sustains itself after its trigger has ended',
    'exponential backoff': 'waiting before each retry, for a time that is multiplied after every failure',
    'retry budget': 'a limit on all the retries of a caller together, in addition to the limit per request',
    'circuit breaker': 'a part of a caller that rejects requests for a while after several calls have failed',
  },
}

const REQUEST_INTERVAL_MS = 25
/** The share of the time that a server is busy if no call is retried. */
const UTILIZATION = 0.8
/** The time that a call may spend in the network and in a queue. */
const SLACK_MS = 140

/** Gives the chart a second without faults to compare with. */
const normalOperation = [wait(1000)]
const partition = cutOff('c1', 'n1')

const metastableFailure: Limit<NoteName> = {
  title: 'Metastable failure',
  text: 'Draw a Partition line to cut the servers off. Heal it once calls triple. What follows?',
  knobs: { remedy: 'none' },
  setUp: normalOperation,
  steps: [partition, wait(800), heal, note('lineFull')],
  answer:
    'Retries multiply the load, so the overload outlasts the partition that triggered it: {node}’s queue filled up.',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Nygard, 2007; Bronson et al., 2021',
  figure: { figure: 'flow', chart: true },
  // The first server is the load balancer. It needs three others, so that each retry can go to another server.
  sizes: [4, 5, 6],
  counted: { noun: 'server', others: 1 },
  defaultSize: 4,
  settings: [{ knob: 'remedy', label: 'Remedy' }],
  setup(size) {
    const pool = Array.from({ length: size - 1 }, (_, i) => `n${i + 2}`)
    const workMs = Math.round(UTILIZATION * REQUEST_INTERVAL_MS * pool.length)
    return {
      protocol: 'services',
      nodes: [
        { id: 'n1', name: 'Balancer', disk: { asks: [pool], workMs: 0 } },
        ...pool.map((id, i) => ({ id, name: `S${i + 1}`, disk: { workMs } })),
      ],
      clients: [{ id: 'c1', disk: ['n1'] }],
      knobs: {
        balance: 'turns',
        callRetries: 2,
        callTimeoutMs: workMs + SLACK_MS,
        queueMax: 30,
        clientTimeoutMs: 1200,
      },
      network: { delayMs: [30, 30], clientDelayMs: [30, 30] },
      pace: 100,
      workload: [
        { atMs: 0, client: 'c1', op: 'ask', key: 'page' },
        { atMs: 10, every: REQUEST_INTERVAL_MS, node: 'n1', op: 'job', key: 'data' },
      ],
    }
  },
  requests: [{ label: 'Send request', create: () => [{ client: 'c1', op: 'ask', key: 'page' }] }],
  keyEvents: ['receive:request', 'receive:call', 'receive:answer', 'return'],
  tasks: [
    {
      text: 'Click Send request. Follow it through the balancer.',
      steps: [click('Send request'), succeeds('ask')],
    },
    metastableFailure,
    {
      text: 'Set Remedy to circuit breaker. Repeat the partition, and heal it once the breaker opens.',
      knobs: { remedy: 'breaker' },
      setUp: normalOperation,
      steps: [partition, note('breakerOpens'), wait(400), heal, note('breakerCloses')],
      answer: 'The open breaker rejected requests. It closed when a trial request succeeded.',
    },
  ],
  limits: [metastableFailure],
}
