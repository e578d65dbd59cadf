import type { Scenario } from '#kit'
import type { NoteName } from '../../miner.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'Q7',
  title: 'Blockchain forks',
  question:
    'A partition splits the miners 60:40. What happens to a payment with three confirmations on the smaller side?',
  sources: [
    {
      title: 'Bitcoin: A Peer-to-Peer Electronic Cash System',
      author: 'Satoshi Nakamoto',
      year: 2008,
      url: 'https://bitcoin.org/bitcoin.pdf',
    },
  ],
  model:
    'No hashes are computed: each miner finds blocks at random times, at a rate proportional to its hash power. The difficulty is fixed. A block takes 60 ms on average instead of ten minutes. Miners send their blocks directly to each other, and they notice a healed partition only when the next block arrives.',
  card: {
    minutes: 7,
    needs: [],
    terms: ['blockchain', 'proof of work', 'longest-chain rule', 'fork', 'reorganization'],
  },
  protocol: 'nakamoto',
  knobs: { blockIntervalMs: 60, confirmations: 3 },
  nodes: ['Ana', 'Ben', 'Chi', 'Dana', 'Eli'].map((name, i) => ({ id: `n${i + 1}`, name })),
  clients: 0,
  network: { delayMs: [10, 10] },
  seed: 4010,
  endMs: 750,
  pace: 28,
  stage: { figure: 'tree' },
  workload: [{ atMs: 20, node: 'n1', op: 'pay', key: 'n2' }],
  script: [
    {
      atMs: 10,
      do: 'partition',
      sides: [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5'],
      ],
    },
    { atMs: 420, do: 'heal' },
  ],
  stops: [
    {
      when: 145,
      say: 'Ana has found a proof of work, which lets her add block 1A to the blockchain. The block contains her payment to Ben. That is the payment’s first confirmation, and each block on top of it adds one.',
    },
    {
      when: 390,
      say: 'The chain has forked: each side has built its own branch. Ben has seen three confirmations, so he has accepted the payment. The other side’s branch has four blocks.',
      ask: 'Ben has accepted a payment with three confirmations. The other branch is longer. What happens to the payment when the partition heals?',
      options: [
        { say: 'It stays confirmed, because the branches are merged' },
        { say: 'It becomes unconfirmed again', right: true },
        { say: 'It becomes invalid forever' },
      ],
      because:
        'Every miner follows the longest chain that it knows, and branches are never merged. The blocks of the shorter branch become stale blocks. Their payments are still valid, so they wait for a new block.',
    },
    {
      when: 560,
      say: 'Ana and Ben have fetched the longer branch and switched to it. This is a reorganization. The payment has gone from three confirmations to none, and Ana sends it again.',
    },
    {
      when: 695,
      say: 'The payment is in block 6D, and Ben has seen three confirmations again. He was lucky. If Ana had also spent the coin on the other side, he would have lost it.',
    },
  ],
  beats: [
    { atMs: 10, say: 'A partition separates Ana and Ben, with 40% of the hash power, from the others.' },
    { atMs: 133, say: 'Ana finds block 1A. It contains her payment of coin 1 to Ben.' },
    { atMs: 280, say: 'Chi finds block 1C. Each side now extends its own branch.' },
    { atMs: 377, say: 'The payment has three confirmations, so Ben accepts it.' },
    { atMs: 420, say: 'The partition heals.' },
    { atMs: 475, say: 'Ana and Ben receive block 5D and fetch its unknown ancestors, one by one.' },
    { atMs: 555, say: 'They switch to the longer branch. The accepted payment is unconfirmed again.', isBroken: true },
    { atMs: 586, say: 'Dana puts the payment into block 6D.' },
  ],
  lesson: {
    textbook: 'The longest-chain rule',
    principle:
      'In Nakamoto consensus, every miner follows the longest valid chain that it knows. Both sides of a partition keep confirming payments, and the shorter branch is abandoned afterwards, however many confirmations it had.',
    notes:
      'Compare this with Raft or PBFT, where the minority stops and nothing is undone. Nakamoto consensus stays available instead, and is safe only if messages are fast compared with the block interval. Forks also happen without a partition. With k equal miners, a delay d and an interval I, another miner finds a block before it receives a given one with probability 1 − exp(−(1 − 1/k)d/I). That is 7.7% for k = 5 and d/I = 0.1.',
  },
  expect: [
    { check: 'accepted-payments-stay', holds: false },
    { check: 'no-coin-spent-twice', holds: true },
    { measure: 'staleBlocks', min: 3, max: 3 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A longer block interval',
      patch: {
        knobs: { blockIntervalMs: 240 },
        endMs: 1250,
        pace: 50,
        stops: [
          {
            when: { note: 'acceptsPayment' },
            say: 'Blocks are four times rarer, and this time no miner found one during the partition. There was no fork, but Ben had to wait longer. A longer partition could still reverse a payment.',
          },
        ],
      },
      expect: [
        { measure: 'reversedPayments', max: 0 },
        { measure: 'staleBlocks', max: 0 },
      ],
      price: { measure: 'acceptanceMs', says: 'Ben accepts the payment after 1108 ms instead of 356 ms.' },
    },
  ],
}
