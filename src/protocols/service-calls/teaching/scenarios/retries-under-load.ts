import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const END_MS = 10_000
const servers = ['n2', 'n3', 'n4']

const partition: Scenario['script'] = [
  { atMs: 2000, do: 'partition', sides: [['c1', 'n1'], servers] },
  { atMs: 3000, do: 'heal' },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'A14',
  title: 'Retries under load',
  question:
    'A busy service is unreachable for one second, and its caller retries. What happens when the network heals?',
  sources: [
    {
      title: 'Summary of the Amazon DynamoDB Service Disruption and Related Impacts in the US-East Region',
      author: 'Amazon Web Services',
      year: 2015,
      url: 'https://aws.amazon.com/message/5467D2/',
    },
    {
      title: 'gRPC Retry Design (proposal A6), Throttling Retry Attempts and Hedged RPCs',
      author: 'The gRPC authors',
      year: 2017,
      url: 'https://github.com/grpc/proposal/blob/master/A6-client-retries.md',
    },
  ],
  model:
    'One balancer stands for DynamoDB’s many storage servers, and S1 to S3 stand for its metadata service. All numbers are ours. In the quoted report, the responses had grown until they took almost as long as the timeout, and some customer requests still succeeded. Our calls start well below the timeout, and eventually all of them fail. Here, every call takes the same work, new requests arrive at a fixed rate, and a server also works on calls that have timed out. The balancer accepts a late response until it gives up on the request. The retry budget, the circuit breaker and backoff are textbook remedies, which we added. One budget or breaker covers all three servers.',
  outage: {
    system: 'DynamoDB',
    kind: 'incident',
    year: 2015,
    result: 'blocked',
    summary:
      'A brief network disruption hits servers that depend on a busy metadata service, and that retry after a timeout.',
    report:
      'On 20 September 2015, a brief network disruption affected some of DynamoDB’s storage servers in the US-East Region. After such a disruption, a storage server asks an internal metadata service which partitions it holds. According to passages that others quote from AWS’s report of the outage, servers that got no response in time retried, and kept the load on the metadata service high. We have not checked these quotations against the original.',
    versions:
      'DynamoDB is a hosted service, so there is no version to choose. The quoted retries came from AWS’s own servers, and not from customers.',
    remedy:
      'According to those quotations, AWS paused the requests to the metadata service, which reduced the retries, and added capacity. It also announced less frequent metadata requests and a longer timeout. One variant shows what a longer timeout costs in our model. The other variants are textbook remedies.',
  },
  card: {
    minutes: 8,
    needs: ['load-balancing'],
    terms: ['retry storm', 'metastable failure', 'retry budget', 'circuit breaker', 'exponential backoff'],
  },
  protocol: 'services',
  knobs: { balance: 'turns', callRetries: 2, callTimeoutMs: 200, queueMax: 30, clientTimeoutMs: 950 },
  nodes: [
    { id: 'n1', name: 'Balancer', disk: { asks: [servers], workMs: 0 } },
    ...servers.map((id, i) => ({ id, name: `S${i + 1}`, disk: { workMs: 60 } })),
  ],
  clients: [{ id: 'c1', name: 'Ana', disk: ['n1'] }],
  network: { delayMs: [10, 10], clientDelayMs: [10, 10] },
  stage: { figure: 'flow', chart: true },
  seed: 1,
  endMs: END_MS,
  pace: 400,
  workload: [
    { atMs: 5, every: 25, node: 'n1', op: 'job', key: 'data' },
    { atMs: 850, every: 1000, untilMs: 9000, client: 'c1', op: 'ask', key: 'page' },
  ],
  script: partition,
  stops: [
    {
      when: 2990,
      say: 'About 40 requests arrive per second, and the servers can handle 50. The balancer waits 200 ms for each call, and retries at most twice. A partition has cut the servers off for one second, and is about to heal.',
      ask: 'What will the servers be doing five seconds later?',
      options: [
        { say: 'Nothing, because the balancer no longer calls them' },
        { say: 'Serving about 40 requests per second, as before' },
        { say: 'Working on calls that have already timed out', right: true },
        { say: 'Working on the calls that were sent during the partition' },
      ],
      because:
        'With the retries, about 120 calls arrive per second, so queues form. A call then times out in its queue and is retried, which keeps the load high. Soon, every response comes after the balancer has given up. This is a retry storm.',
    },
    {
      when: 9900,
      say: 'The partition ended seven seconds ago. All servers are busy, but no request succeeds. A failure that sustains itself after its trigger has ended is called a metastable failure.',
    },
  ],
  beats: [
    { atMs: 500, say: 'About 40 requests succeed per second. Each needs one call to a server.' },
    { atMs: 2000, say: 'A partition separates the balancer from the servers.' },
    { atMs: 2500, say: 'Each call times out and is retried twice, so the calls triple.' },
    { atMs: 3000, say: 'The network heals. More calls arrive than the servers can handle.' },
    { atMs: 5000, say: 'Calls wait so long in the queues that every response comes too late.' },
    { atMs: 7500, say: 'The fault is long over, but the retries keep the queues full.' },
  ],
  stakes: {
    measure: 'served',
    atLeast: 250,
    now: ['no request is served', 'one request is served', '{count} requests are served'],
  },
  lesson: {
    textbook: 'Retry storm (metastable failure)',
    principle:
      'Retries multiply the load when calls time out. If that load exceeds the capacity, the overload can outlast its trigger and last until the load falls or the capacity grows.',
    goal: 'Keep the partition and the settings. End the storm with faults and repairs, so that at least 170 requests are served.',
    reached: {
      expect: [{ measure: 'served', min: 170, missed: 'Requests served: {came}.' }],
      keepsFaults: true,
      may: {},
    },
    hint: 'The queues need about two seconds without new calls. Which node sends the calls, and forgets its retries in a crash? Act soon after the heal.',
    because:
      'Retries keep a system overloaded after the first fault has ended. Once fewer calls are waiting, responses arrive before their timeouts again.',
    solution: [...partition, { atMs: 4500, do: 'crash', node: 'n1' }, { atMs: 6500, do: 'restart', node: 'n1' }],
    notes:
      'Ask for the root cause. The partition is only the trigger, and the retries sustain the failure. Many students expect backoff to fix it, so show that variant first.',
  },
  expect: [{ measure: 'served', max: 130 }],
  variants: [
    {
      id: 'fixed',
      title: 'Retry budget: stop retrying while many calls fail',
      patch: {
        knobs: { remedy: 'budget' },
        stops: [
          {
            when: { note: 'budgetSpent' },
            say: 'The balancer starts with 10 tokens. A failed call costs one, and a success earns a tenth. It retries only while it has more than 5. This retry budget is now used up.',
          },
          {
            when: 9900,
            say: 'The load was below the capacity when the network healed, so no storm began. The requests during the partition still failed.',
          },
        ],
      },
      expect: [{ measure: 'served', min: 350 }],
      price: {
        words:
          'While the budget is used up, a request fails even if one retry would have saved it. The budget does not help if the first attempts alone overload the servers.',
      },
    },
    {
      id: 'breaker',
      title: 'Circuit breaker: reject requests after five failed calls',
      patch: {
        knobs: { remedy: 'breaker' },
        stops: [
          {
            when: { note: 'breakerOpens' },
            say: 'Five calls in a row have failed, so the circuit breaker opens. For one second, the balancer rejects new requests and retries no call.',
          },
          {
            when: { note: 'breakerCloses' },
            say: 'The half-open breaker let one trial request through. It succeeded, so the breaker closes. The queues are empty, and no retries are waiting.',
          },
        ],
      },
      expect: [{ measure: 'served', min: 330 }],
      price: { words: 'The breaker goes on rejecting requests for about 0.3 s after the network has healed.' },
    },
    {
      id: 'backoff',
      title: 'Exponential backoff with jitter: wait before each retry',
      patch: {
        knobs: { remedy: 'backoff' },
        stops: [
          {
            when: 9900,
            say: 'The first retry waits for a random time of up to 100 ms, and the second for up to 200 ms. The storm goes on: new requests arrive at the same rate, and each still causes three calls. Backoff helps when waiting callers send no new requests, or when it spreads the retries over a much longer time.',
          },
        ],
      },
      expect: [{ measure: 'served', max: 150 }],
      price: { words: 'Every retry comes later, and this backoff alone does not end the storm.' },
    },
    {
      id: 'longer-timeout',
      title: 'A longer timeout: wait 1.5 s for each call',
      patch: {
        knobs: { callTimeoutMs: 1500 },
        stops: [
          {
            when: 9900,
            say: 'The retries formed queues, but no call timed out in them, so the queues shrank again. A longer timeout does not limit the retries, so a longer fault can still start a storm.',
          },
        ],
      },
      expect: [{ measure: 'served', min: 380 }],
      price: { words: 'A lost call is retried only after 1.5 s. By then, Ana has stopped waiting.' },
    },
  ],
}
