import type { WorldSnapshot } from '#kit'
import type { Algorithm, AlgorithmSandbox, SandboxRequest } from '#protocols/sandbox-kit/definition.ts'
import { click, cutOff, heal, note, wait, type Limit } from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../miner.ts'

export const algorithm: Algorithm = {
  name: 'Nakamoto consensus',
  keywords: 'Bitcoin, proof of work',
  summary:
    'Miners add blocks at random times and follow the longest chain. A payment gets safer with each block, but is never final.',
  scenarios: ['blockchain-forks', 'double-spending', 'selfish-mining'],
  aliases: ['Bitcoin', 'blockchain', 'proof of work', 'longest chain', 'mining', '51% attack'],
  terms: {
    blockchain: 'a sequence of blocks of transactions, in which each block contains the hash of the one before it',
    'double spending': 'paying with the same coin twice, for example by replacing the blocks with the first payment',
    fork: 'in a blockchain, two blocks with the same parent, which start competing branches',
    'hash power':
      'the rate at which a miner can search for a proof of work; its share is its chance to find the next block',
    'longest-chain rule': 'every miner extends the longest valid chain that it knows',
    'Nakamoto consensus': 'agreement on a blockchain by proof of work and the longest-chain rule, as in Bitcoin',
    'proof of work': 'a solution to a puzzle that is expensive to find and cheap to check; each block needs one',
    reorganization: 'a miner’s switch to a longer branch, which undoes the blocks of its old branch',
    'selfish mining': 'withholding blocks and publishing them later, so that other miners waste their work',
    'stale block': 'a valid block that is not in the longest chain',
  },
}

/** A block's id ends in its miner's letter, so the names follow the alphabet. */
const NAMES = ['Ana', 'Ben', 'Chi', 'Dana', 'Eli', 'Fay', 'Gus', 'Hana']

const getRunningMiners = ({ nodes }: WorldSnapshot) =>
  nodes.flatMap(({ state }) => (state.role === 'server' && state.up === 'up' ? state : []))

/** Returns the miner that already attacks, or else the first running one. */
function getAttacker(world: WorldSnapshot): string {
  const miners = getRunningMiners(world)
  return (miners.find(({ byzantine }) => byzantine) ?? miners[0])?.id ?? 'n1'
}

/** Returns a payment from `node` to the next running miner. */
function payNextMiner(node: string, world: WorldSnapshot) {
  const ids = getRunningMiners(world).map(({ id }) => id)
  const key = [...ids.slice(ids.indexOf(node) + 1), ...ids].find((id) => id !== node)
  return [{ op: 'pay', node, key: key ?? (node === 'n1' ? 'n2' : 'n1') }]
}

/** A new seed restarts the attack even if the miner already has this strategy. */
const startAttack = (label: string, strategy: string): SandboxRequest => ({
  label,
  create: () => [],
  createFaults: (_count, world) => [{ do: 'byzantine', node: getAttacker(world), strategy, seed: world.step }],
})

const majorityAttack: Limit<NoteName> = {
  title: '51% attack',
  text: 'Set Hash power to 60, and click Double-spend.',
  knobs: { shares: '60' },
  steps: [click('Double-spend')],
  violates: 'accepted-payments-stay',
  answer:
    'Nakamoto consensus assumes that most hash power is honest: the attacker builds a longer chain and reverses an accepted payment.',
}

const noFinality: Limit<NoteName> = {
  title: 'No finality in a partition',
  text: 'After Set up, Chi has accepted a payment during a partition. Heal. Does its block stay?',
  size: 4,
  setUp: [wait(400), cutOff('n2', 'n3'), click('Pay'), note('acceptsPayment', { node: 'n3' })],
  steps: [heal, note('paymentUnconfirmed', { node: 'n3' })],
  violates: 'accepted-payments-stay',
  answer:
    'A block is never final: a longer branch replaces it, so a payment that {node} had accepted is unconfirmed again.',
  remedy: 'pbft',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Nakamoto, 2008',
  figure: { figure: 'tree' },
  sizes: [3, 4, 5, 6, 8],
  defaultSize: 4,
  setup: (size) => ({
    protocol: 'nakamoto',
    nodes: NAMES.slice(0, size).map((name, i) => ({ id: `n${i + 1}`, name })),
    clients: 0,
    knobs: { shares: '40', blockIntervalMs: 60 },
    network: { delayMs: [9, 12] },
    // Every miner finds one of the first blocks, and there is a fork.
    seed: 41,
    pace: 80,
    workload: [{ atMs: 2, node: 'n3', op: 'pay', key: 'n2' }],
  }),
  requests: [
    {
      label: 'Pay',
      create(count, world) {
        const honest = getRunningMiners(world).filter(({ byzantine }) => !byzantine)
        return payNextMiner(honest[count % honest.length]?.id ?? 'n1', world)
      },
    },
    { ...startAttack('Mine in secret', 'secret'), create: (_count, world) => payNextMiner(getAttacker(world), world) },
    { label: 'Publish', create: (_count, world) => [{ op: 'publish', node: getAttacker(world) }] },
    startAttack('Double-spend', 'double-spend'),
    startAttack('Mine selfishly', 'selfish'),
  ],
  keyEvents: ['findsBlockWithPayments', 'acceptsPayment', 'keepsFirstSeen', 'reorganizes'],
  tasks: [
    {
      text: 'Click Pay. When does the recipient accept the payment?',
      steps: [click('Pay'), note('findsBlockWithPayments'), note('acceptsPayment')],
      answer: '{node} accepts a payment when its block has {confirmations}.',
    },
    {
      text: 'Partition the miners until both sides have mined, then heal. Which blocks survive?',
      steps: [cutOff('n1', 'n2'), wait(300), heal, note('reorganizes')],
      answer: 'The longer branch wins. {node} abandons {removed}.',
    },
    majorityAttack,
  ],
  limits: [majorityAttack, noFinality],
}
