import type { ValidationStudy } from '../study.ts'
import { studyScenarioDefaults } from './setups/scenario-defaults.ts'

const source = {
  title: 'Chain Replication for Supporting High Throughput and Availability',
  author: 'Robbert van Renesse and Fred B. Schneider',
  year: 2004,
  url: 'https://www.cs.cornell.edu/home/rvr/papers/osdi04.pdf',
}

/** Models a server's processing time per request as a `slow` fault. */
const processingDelay = (node: string, delayMs: number) => ({ atMs: 0, do: 'slow', node, delayMs })

export const study: ValidationStudy = {
  title: 'Chain replication: latency with three servers',
  claim:
    'An update passes through every server in turn, but a query goes only to the tail. With 1 ms per message, an update takes 94 ms and a query takes 7 ms.',
  source: { ...source, where: '§5.1' },
  provenance: 'The values come from §5 and §5.1 of the paper.',
  assumptions: [
    'In the paper, an update takes 50 ms to process at the head and 20 ms at each later server, and a query takes 5 ms. We model these times as processing delays on the servers.',
    'Only one request is in flight at a time, so requests never queue. We keep heartbeats infrequent, because each one would incur the same processing delay as a request.',
  ],
  tolerance: 'No tolerance is needed: the run is deterministic, and the paper’s values are exact.',
  scenario: {
    ...studyScenarioDefaults,
    id: 'chain-latency',
    title: 'A chain of three servers',
    question: 'How long does a chain of three servers take to respond?',
    sources: [source],
    protocol: 'chain-replication',
    knobs: { beatMs: 10_000, timeoutMs: 30_000, leaseMs: 30_000 },
    nodes: [{ id: 'm', name: 'Master' }, { id: 'n1' }, { id: 'n2' }, { id: 'n3' }],
    clients: 1,
    network: { delayMs: [1, 1] },
    endMs: 600,
    pace: 40,
  },
  axis: { title: 'Request' },
  seeds: 1,
  series: { wait: { title: 'Response time', unit: 'ms', measure: 'longestWaitMs', statistic: 'mean' } },
  points: [
    {
      label: 'Query',
      x: 1,
      patch: {
        workload: [{ atMs: 300, client: 'c1', op: 'read', key: 'x', to: 'n3' }],
        script: [processingDelay('n3', 5)],
      },
      published: { wait: { value: 7, tolerance: 0 } },
    },
    {
      label: 'Update',
      x: 2,
      patch: {
        workload: [{ atMs: 300, client: 'c1', op: 'write', key: 'x', value: 1, to: 'n1' }],
        script: [processingDelay('n1', 50), processingDelay('n2', 20), processingDelay('n3', 20)],
      },
      published: { wait: { value: 94, tolerance: 0 } },
    },
  ],
}
