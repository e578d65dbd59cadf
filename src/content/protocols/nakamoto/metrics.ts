import { microsToMs, type Metric, type Micros, type NodeId } from '../../../core/engine/protocol.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { counterMetric } from '../../../core/protocol-kit/counter-metric.ts'
import { diffBlockChains, GENESIS_BLOCK_TREE, type BlockTree } from './block-tree.ts'
import type { MinerState, NakamotoMessage } from './definitions.ts'

type CountByMiner = Readonly<Record<NodeId, number>>

/** The longest chain that any honest miner has had, and who found its blocks. */
interface LongestChain {
  readonly chain: BlockTree['chain']
  readonly inChain: CountByMiner
  readonly found: CountByMiner
  readonly attackers: readonly NodeId[]
}

const trackLongestChain: Pick<Metric<LongestChain, MinerState>, 'start' | 'step'> = {
  start: () => ({ chain: GENESIS_BLOCK_TREE.chain, inChain: {}, found: {}, attackers: [] }),
  step(state, { node, type }, _before, { context, byzantine }) {
    if (byzantine) return state.attackers.includes(node) ? state : { ...state, attackers: [...state.attackers, node] }
    const { chain } = context.disk
    const found = type === 'miningTimeout' ? { ...state.found, [node]: context.issued.blocks } : state.found
    if (chain.length <= state.chain.length) return found === state.found ? state : { ...state, found }
    const { removed, added } = diffBlockChains(state.chain, chain)
    const inChain = { ...state.inChain }
    for (const { miner } of removed) inChain[miner] = (inChain[miner] ?? 0) - 1
    for (const { miner } of added) inChain[miner] = (inChain[miner] ?? 0) + 1
    return { chain, inChain, found, attackers: state.attackers }
  },
}

const sumFor = (miners: readonly NodeId[], counts: CountByMiner): number =>
  miners.reduce((sum, miner) => sum + (counts[miner] ?? 0), 0)

const chainMetrics: readonly Metric<LongestChain, MinerState>[] = [
  {
    ...trackLongestChain,
    id: 'staleBlocks',
    title: 'Stale blocks of honest miners',
    unit: 'blocks',
    value({ found, inChain, attackers }) {
      const honest = Object.keys(found).filter((miner) => !attackers.includes(miner))
      return sumFor(honest, found) - sumFor(honest, inChain)
    },
  },
  {
    ...trackLongestChain,
    id: 'attackerBlocks',
    title: 'Attackers’ blocks in the longest chain',
    unit: 'blocks',
    value: ({ inChain, attackers }) => (attackers.length > 0 ? sumFor(attackers, inChain) : null),
  },
  {
    ...trackLongestChain,
    id: 'attackerSharePct',
    title: 'Attackers’ share of the longest chain, %',
    unit: '%',
    value: ({ chain, inChain, attackers }) =>
      attackers.length > 0 && chain.length > 1 ? (100 * sumFor(attackers, inChain)) / (chain.length - 1) : null,
  },
]

const chainHeight = counterMetric<MinerState>({
  id: 'chainHeight',
  title: 'Height of the longest chain',
  unit: 'blocks',
  step: (height, _event, _before, { context, byzantine }) =>
    byzantine ? height : Math.max(height, context.disk.chain.length - 1),
})

const MAX_TRACKED = 50

interface Propagation {
  readonly blocks: number
  readonly forked: number
  /** The blocks that some miners have not received, unless one of those miners has found a block since. */
  readonly spreading: readonly { readonly id: string; readonly unaware: readonly NodeId[] }[]
}

/** The share of honest blocks for which another honest miner found a block before it received them. */
const forkRate: Metric<Propagation, MinerState> = {
  id: 'forkRatePct',
  title: 'Fork rate, %',
  unit: '%',
  start: () => ({ blocks: 0, forked: 0, spreading: [] }),
  step(state, { node, type, message }, _before, { context, byzantine }, _config, effects = []) {
    const { blocks, forked, spreading } = state
    const received = message as NakamotoMessage | undefined
    if (received?.type === 'block') {
      const remaining = spreading.map((entry) =>
        entry.id === received.block.id ? { id: entry.id, unaware: entry.unaware.filter((id) => id !== node) } : entry,
      )
      return { blocks, forked, spreading: remaining.filter(({ unaware }) => unaware.length > 0) }
    }
    if (type !== 'miningTimeout' || byzantine) return state
    const [found] = getNotesEmittedInStep({ effects }, 'findsBlock', 'findsBlockWithPayments')
    const unchallenged = spreading.filter(({ unaware }) => !unaware.includes(node))
    const entry = { id: `${found?.['block']}`, unaware: context.members.filter((id) => id !== node) }
    return {
      blocks: blocks + 1,
      forked: forked + spreading.length - unchallenged.length,
      spreading: [...unchallenged.slice(-MAX_TRACKED), entry],
    }
  },
  value: ({ blocks, forked }) => (blocks > 0 ? (100 * forked) / blocks : null),
}

const reversedPayments = counterMetric<MinerState>({
  id: 'reversedPayments',
  title: 'Accepted payments that were reversed',
  unit: 'payments',
  step: (count, _event, before, { context, byzantine }, _config, effects = []) =>
    byzantine || context.disk.accepted === before.context.disk.accepted
      ? count
      : count + getNotesEmittedInStep({ effects }, 'paymentLost', 'paymentUnconfirmed').length,
})

interface PaymentTimes {
  readonly open: readonly { readonly coin: unknown; readonly at: Micros }[]
  readonly count: number
  readonly total: Micros
}

const acceptanceTime: Metric<PaymentTimes, MinerState> = {
  id: 'acceptanceMs',
  title: 'Mean time until a payment is accepted',
  unit: 'ms',
  start: () => ({ open: [], count: 0, total: 0 }),
  step(state, { at }, before, { context }, _config, effects = []) {
    const [was, is] = [before.context.disk, context.disk]
    if (is.accepted === was.accepted && is.pool.length <= was.pool.length) return state
    const paid = getNotesEmittedInStep({ effects }, 'pays').map(({ coin }) => ({ coin, at }))
    const coins = new Set<unknown>(getNotesEmittedInStep({ effects }, 'acceptsPayment').map(({ coin }) => coin))
    const accepted = state.open.filter(({ coin }) => coins.has(coin))
    return {
      open: [...state.open.filter(({ coin }) => !coins.has(coin)), ...paid].slice(-MAX_TRACKED),
      count: state.count + accepted.length,
      total: accepted.reduce((sum, payment) => sum + at - payment.at, state.total),
    }
  },
  value: ({ count, total }) => (count > 0 ? microsToMs(Math.round(total / count)) : null),
}

export const nakamotoMetrics = [chainHeight, ...chainMetrics, forkRate, reversedPayments, acceptanceTime]
