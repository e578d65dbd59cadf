import type { Intervention, Scenario } from '#kit'

const mineInSecret: Intervention = { atMs: 5, do: 'byzantine', node: 'n1', strategy: 'secret' }
const publishAt = (atMs: number): Intervention => ({ atMs, do: 'op', node: 'n1', op: 'publish' })

export const scenario: Scenario = {
  v: 1,
  id: 'Q8',
  title: 'Double spending',
  question: 'Ben waits for two confirmations. Is 30% of the hash power enough for Ana to take her payment back?',
  sources: [
    {
      title: 'Bitcoin: A Peer-to-Peer Electronic Cash System',
      author: 'Satoshi Nakamoto',
      year: 2008,
      url: 'https://bitcoin.org/bitcoin.pdf',
    },
    {
      title: 'Analysis of Hashrate-Based Double Spending',
      author: 'Meni Rosenfeld',
      year: 2014,
      url: 'https://arxiv.org/abs/1402.2009',
    },
  ],
  model:
    'No hashes are computed: each miner finds blocks at random times, at a rate proportional to its hash power. The difficulty is fixed. A block takes 60 ms on average instead of ten minutes. The probabilities in the text assume that messages take no time, and that the attacker finds one block before she pays and gives up only when she is 20 blocks behind.',
  card: {
    minutes: 9,
    needs: ['blockchain-forks'],
    terms: ['double spending', 'hash power', 'longest-chain rule', 'reorganization'],
  },
  protocol: 'nakamoto',
  knobs: { shares: '30', blockIntervalMs: 60, confirmations: 2 },
  nodes: ['Ana', 'Ben', 'Chi'].map((name, i) => ({ id: `n${i + 1}`, name })),
  clients: 0,
  network: { delayMs: [8, 8] },
  seed: 54_946,
  endMs: 480,
  pace: 18,
  stage: { figure: 'tree' },
  workload: [{ atMs: 68, node: 'n1', op: 'pay', key: 'n2' }],
  script: [mineInSecret, publishAt(275)],
  stops: [
    {
      when: 80,
      say: 'Ana has found block 1A and keeps it secret. In that block, she pays coin 1 to herself. In public, she pays the same coin to Ben.',
    },
    {
      when: 180,
      say: 'The payment has two confirmations, so Ben accepts it and hands over the goods. Ana keeps mining on her private branch.',
      ask: 'An attacker with 30% of the hash power finds one block in secret and then pays. The merchant waits for two confirmations. How often does this attack succeed?',
      options: [
        { say: 'Never: it needs over 50%' },
        { say: 'In 9% of attempts' },
        { say: 'In 43% of attempts', right: true },
      ],
      because:
        'The attacker does not need to be faster on average. Her branch only needs to be longer once, at any time after the merchant has accepted. Blocks come at random times, so a lucky streak is enough.',
      verdictAtMs: 0,
    },
    {
      when: 290,
      say: 'Ana’s branch is valid and longer, so Ben and Chi switch to it. In this chain, Ana never paid Ben. She has the goods and the coin. This is double spending.',
    },
  ],
  beats: [
    { atMs: 5, say: 'Ana, with 30% of the hash power, starts to mine in secret.' },
    { atMs: 68, say: 'Ana has one private block. She pays coin 1 to Ben.' },
    { atMs: 93, say: 'Chi puts the payment into block 1C.' },
    { atMs: 173, say: 'The payment has two confirmations, so Ben accepts it.' },
    { atMs: 208, say: 'Ana finds 2A. A tie is not enough, because miners keep the branch that they saw first.' },
    { atMs: 243, say: 'Ana finds 3A. Her private branch is now the longer one.' },
    { atMs: 283, say: 'Ana has published her branch. Ben switches to it and loses the payment.', isBroken: true },
  ],
  stakes: {
    measure: 'reversedPayments',
    now: ['Ben loses no accepted payment', 'Ben loses an accepted payment', '{count} accepted payments are reversed'],
  },
  lesson: {
    textbook: 'Double spending and probabilistic finality',
    principle:
      'In Nakamoto consensus, a payment is never final. An attacker with less than half of the hash power can reverse it with a probability that falls exponentially with the number of confirmations. With more than half, the attacker eventually succeeds.',
    goal: 'You are Ana, and Ben has become careful. Set “Confirmations (z)” to 3. Then choose a new time to publish, so that Ben accepts the payment and still loses it.',
    reached: {
      expect: [
        {
          measure: 'reversedPayments',
          min: 1,
          missed:
            'Ben lost no accepted payment. Publish after he accepts it, and while your branch is strictly longer.',
        },
      ],
      faultsMax: 0,
      keepsFaults: true,
      settings: { confirmations: 3 },
      may: { ask: ['publish'] },
    },
    hint: 'Remove the publication at 275 ms and watch the block tree. Once the public chain has three blocks, you need four. Then select Ana and publish the private branch.',
    solution: [{ atMs: 0, do: 'set', knob: 'confirmations', value: 3 }, mineInSecret, publishAt(385)],
    notes:
      'Let the class call out when to publish. Too early, and Ben never accepts the payment. Too late, and the honest miners have caught up. The exact probabilities for a share q and z confirmations are 20% for q = 0.1 and z = 1, 5.6% for z = 2, 43.2% for q = 0.3 and z = 2, and 19.8% for z = 5. Nakamoto’s formula gives 20.5%, 5.1%, 44.6% and 17.7%. It is an approximation, because it assumes that the honest blocks take exactly their expected time. Open the variant with the automatic attacker in Many runs to measure the rate.',
  },
  expect: [
    { check: 'accepted-payments-stay', holds: false },
    { check: 'no-coin-spent-twice', holds: true },
    { measure: 'reversedPayments', min: 1, max: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Six confirmations',
      patch: {
        knobs: { confirmations: 6 },
        stops: [
          {
            when: 290,
            say: 'Ana’s branch replaces the payment after two confirmations. Ben was waiting for six, so he still has his goods.',
          },
        ],
      },
      expect: [{ measure: 'reversedPayments', max: 0 }],
      price: {
        words:
          'Ben waits three times as long for every payment, about an hour in Bitcoin. A patient attacker with Ana’s hash power still succeeds in about one of six attempts.',
      },
    },
    {
      id: 'automatic',
      title: 'An automatic attacker, without delays',
      patch: {
        workload: [],
        script: [{ atMs: 0, do: 'byzantine', node: 'n1', strategy: 'double-spend' }],
        network: { delayMs: [0, 0] },
        endMs: 3000,
        pace: 80,
      },
      expect: [
        {
          measure: 'reversedPayments',
          min: 1,
          over: {
            seeds: 200,
            share: [0.327, 0.537],
            published: { value: 0.432, says: 'Rosenfeld’s exact probability for 30% and two confirmations.' },
          },
        },
      ],
    },
  ],
}
