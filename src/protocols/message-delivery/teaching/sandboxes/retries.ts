import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import { atStart, click, cutOff, drop, note, repeat, succeeds, type Limit } from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../spec.ts'

export const algorithm: Algorithm = {
  name: 'Retries and idempotency',
  keywords: 'RPC',
  summary: 'A sender retries until it gets a response, so the receiver must handle duplicates.',
  scenarios: ['message-loss-and-sequence-numbers', 'retries-and-idempotency', 'fallacies-of-distributed-computing'],
  aliases: ['RPC', 'remote procedure call', 'idempotence', 'retry'],
}

const expiredKey: Limit<NoteName> = {
  title: 'Retry after the key expires',
  text: 'Set up makes idempotency keys expire after 50 ms. Drop the bank’s response.',
  knobs: { keepKeyMs: 50 },
  setUp: atStart,
  steps: [drop({ type: 'response' }), note('keyExpired'), note('charged')],
  violates: 'no-duplicate-effects',
  answer:
    'Retries deliver at least once, so a key must outlive them: the bank has deleted the key, and charges Ana again.',
}

const unknownOutcome: Limit<NoteName> = {
  title: 'Unknown outcome',
  text: 'Set up pauses after a charge. Draw a Partition line to cut off Ana. What does she learn?',
  knobs: { clientRetries: 3 },
  setUp: [click('Pay'), note('charged')],
  steps: [cutOff('c1'), note('gaveUp')],
  answer: 'Retries cannot guarantee a response: Ana gives up, and cannot tell a lost request from a lost response.',
}

const noKeys: Limit<NoteName> = {
  title: 'No idempotency keys',
  text: 'Use Set up to switch off idempotency keys. Click Pay until a response is lost.',
  rulesOff: ['keys'],
  steps: [click('Pay')],
  solution: repeat(10, click('Pay'), succeeds('charge')),
  violates: 'no-duplicate-effects',
  answer: 'Without idempotency keys, the bank cannot tell a retry from a new payment, so it charges Ana again.',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Birrell and Nelson, 1984; Helland, 2012',
  figure: { diagram: 'causal' },
  sizes: [1],
  defaultSize: 1,
  setup: () => ({
    protocol: 'channel',
    nodes: [{ id: 'n1', name: 'Bank' }],
    knobs: { clientTimeoutMs: 80, clientRetries: 10, acks: true, resendMs: 80, early: 'wait' },
    network: { clientDelayMs: [18, 25], lossPct: 25 },
    // With this seed, the first response is lost.
    seed: 3,
    pace: 35,
    workload: [{ atMs: 0, op: 'charge', key: 'Ana', value: 100 }],
  }),
  requests: [
    { label: 'Pay', create: () => [{ op: 'charge', key: 'Ana', value: 10 }] },
    {
      label: 'Send messages',
      create: (count) => ['a', 'b', 'c'].map((letter) => ({ op: 'send', value: `${count}${letter}` })),
    },
  ],
  tasks: [
    {
      text: 'Click Pay. Check the balance.',
      steps: [click('Pay'), note('charged', { amount: 10 }), succeeds('charge')],
    },
    {
      text: 'Drop the bank’s response. Is Ana charged twice?',
      setUp: [click('Pay')],
      steps: [drop({ type: 'response' }), note('recognised')],
      answer: 'The bank recognizes the idempotency key of the retry and does not charge again.',
    },
    noKeys,
  ],
  limits: [expiredKey, unknownOutcome, noKeys],
}
