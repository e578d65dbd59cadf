import type { PaperReproductionStudy } from '../study-types.ts'

const source = {
  title: 'Chain Replication for Supporting High Throughput and Availability',
  author: 'Robbert van Renesse and Fred B. Schneider',
  year: 2004,
  url: 'https://www.cs.cornell.edu/home/rvr/papers/osdi04.pdf',
}

/** Models a server's processing time per request as a `slow` fault. */
const processingDelay = (node: string, delayMs: number) => ({ atMs: 0, do: 'slow', node, delayMs })

export const study: PaperReproductionStudy = {
  title: 'What a chain of three takes to answer',
  claim:
    'An update passes every server in turn, and a query asks only the tail. With 1 ms for each message, an update takes 94 ms and a query 7 ms.',
  source: { ...source, where: '§5.1' },
  provenance: 'The text of the paper, §5 and §5.1.',
  assumptions: [
    'The paper’s servers work for 50 ms on an update at the head, for 20 ms on it further down, and for 5 ms on a query. Here a server is made slow by that much.',
    'One request is under way at a time, so none waits for another. Heartbeats are rare, since a slow server would work as long on each of them.',
  ],
  tolerance: 'None: nothing is left to chance, and the paper’s numbers are sums.',
  scenario: {
    v: 1,
    id: 'chain-latency',
    title: 'A chain of three',
    chapter: 'Is it true?',
    question: 'How long does a chain of three servers take to answer?',
    sources: [source],
    protocol: 'chain-replication',
    knobs: { beatMs: 10_000, timeoutMs: 30_000, leaseMs: 30_000 },
    nodes: [{ id: 'm', name: 'Master' }, { id: 'n1' }, { id: 'n2' }, { id: 'n3' }],
    clients: 1,
    network: { delayMs: [1, 1] },
    seed: 1,
    endMs: 600,
    pace: 40,
    script: [],
    expect: [],
  },
  axis: { title: 'Request' },
  seeds: 1,
  series: { wait: { title: 'Time until the answer', unit: 'ms', measure: 'longestWaitMs', statistic: 'mean' } },
  points: [
    {
      label: 'A query',
      x: 1,
      patch: {
        workload: [{ atMs: 300, client: 'c1', op: 'read', key: 'x', to: 'n3' }],
        script: [processingDelay('n3', 5)],
      },
      published: { wait: { value: 7, tolerance: 0 } },
    },
    {
      label: 'An update',
      x: 2,
      patch: {
        workload: [{ atMs: 300, client: 'c1', op: 'write', key: 'x', value: 1, to: 'n1' }],
        script: [processingDelay('n1', 50), processingDelay('n2', 20), processingDelay('n3', 20)],
      },
      published: { wait: { value: 94, tolerance: 0 } },
    },
  ],
}
