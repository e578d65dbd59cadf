import { chunkedListAt, emptyChunkedList } from '../../../core/engine/chunked-list.ts'
import type { Invariant, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { diffBlockChains, getChainTip, setValueForCoin, type ValuesByCoin } from './block-tree.ts'
import type { MinerState, NakamotoMessage } from './definitions.ts'

type Miner = NodeState<MinerState>
type ByMiner<T> = Readonly<Record<NodeId, T>>

/** Returns how a step changed an honest miner's chain, or undefined if it did not. */
function findChainChange(before: Miner, after: Miner) {
  const [was, is] = [before.context.disk.chain, after.context.disk.chain]
  return was === is || after.byzantine ? undefined : diffBlockChains(was, is)
}

/** Keeps its own record of the block that spends each coin in each miner's chain. */
const noCoinSpentTwice: Invariant<ByMiner<ValuesByCoin<string>>, MinerState> = {
  id: 'no-coin-spent-twice',
  title: 'Validity: no coin is spent twice in an honest miner’s chain',
  start: () => ({}),
  step(state, { node }, before, after) {
    const change = findChainChange(before, after)
    if (!change) return { state }
    const initial = state[node] ?? emptyChunkedList<string>()
    let [spentIn, why] = [initial, '']
    for (const { payments } of change.removed)
      for (const { coin } of payments) spentIn = setValueForCoin(spentIn, coin, null)
    for (const { id, payments } of change.added) {
      for (const { coin } of payments) {
        const earlier = chunkedListAt(spentIn, coin)
        const where = earlier === id ? `block ${id}` : `blocks ${earlier} and ${id}`
        if (earlier) why ||= `${node}’s chain spends coin ${coin} twice, in ${where}.`
        spentIn = setValueForCoin(spentIn, coin, id)
      }
    }
    if (spentIn === initial) return { state }
    return { state: { ...state, [node]: spentIn }, ...(why && { violation: { why, nodes: [node] } }) }
  },
}

const REMEMBERED_BLOCKS = 8

interface Deliveries {
  readonly attackers: readonly NodeId[]
  /** The latest blocks that each miner has received together with all their ancestors. */
  readonly complete: ByMiner<readonly string[]>
}

/** A block from an honest sender is valid, so its receiver's chain must be at least as high once it has the ancestors. */
const forksResolve: Invariant<Deliveries, MinerState> = {
  id: 'forks-resolve',
  title: 'Convergence: an honest miner does not stay on a shorter branch',
  start: () => ({ attackers: [], complete: {} }),
  step(state, { node, type, from = '', message }, before, after) {
    const { attackers, complete } = state
    if (type === 'byzantine') return { state: { complete, attackers: [...new Set([...attackers, node])] } }
    if (after.up === 'down') return { state: { attackers, complete: { ...complete, [node]: [] } } }
    const received = message as NakamotoMessage | undefined
    if (received?.type !== 'block' || after.byzantine || attackers.includes(from)) return { state }
    const { id, parent, height } = received.block
    const known = complete[node] ?? []
    if (!known.includes(parent) && chunkedListAt(before.context.disk.chain, height - 1)?.id !== parent) return { state }
    const tip = getChainTip(after.context.disk)
    const next = { attackers, complete: { ...complete, [node]: [...known.slice(-REMEMBERED_BLOCKS), id] } }
    if (tip.height >= height) return { state: next }
    const why = `${node} has received the whole chain of block ${id}, but stays on the shorter branch of block ${tip.id}.`
    return { state: next, violation: { why, nodes: [node, from] } }
  },
}

/** The coins that each merchant has accepted. */
const acceptedPaymentsStay: Invariant<ByMiner<ValuesByCoin<true>>, MinerState> = {
  id: 'accepted-payments-stay',
  title: 'Finality: an accepted payment stays in the chain',
  isGuaranteed: () => false,
  start: () => ({}),
  step(previous, { node }, before, after, _config, effects = []) {
    const change = findChainChange(before, after)
    if (!change || after.up === 'down') return { state: previous }
    const accepted = previous[node] ?? emptyChunkedList<true>()
    const coins = getNotesEmittedInStep({ effects }, 'acceptsPayment').map(({ coin }) => Number(coin))
    const withNew = coins.reduce((table, coin) => setValueForCoin(table, coin, true), accepted)
    const state = withNew === accepted ? previous : { ...previous, [node]: withNew }
    for (const { id, payments } of change.removed) {
      for (const { coin, from, to } of payments) {
        if (to !== node || !chunkedListAt(accepted, coin)) continue
        const payee = change.added.flatMap((block) => block.payments).find((other) => other.coin === coin)?.to
        if (payee === node) continue
        const outcome = payee ? `pays that coin to ${payee}` : 'does not contain the payment'
        const why = `${node} accepted coin ${coin} in block ${id}, but then switched to a chain that ${outcome}.`
        return { state, violation: { why, nodes: [node, from] } }
      }
    }
    return { state }
  },
  whyVacuous: (state) => (Object.keys(state).length > 0 ? undefined : 'No payment has been accepted.'),
}

const MAX_WAITING_PAYMENTS = 100

interface WaitingPayments {
  readonly waiting: readonly { readonly coin: number; readonly from: NodeId; readonly to: NodeId }[]
  /** The miners that are down or Byzantine. */
  readonly faulty: readonly NodeId[]
}

const paymentsAreAccepted: Invariant<WaitingPayments, MinerState> = {
  id: 'payments-accepted',
  title: 'Liveness: a payment between honest miners is eventually accepted',
  start: () => ({ waiting: [], faulty: [] }),
  step(state, { node, type }, before, after, _config, effects = []) {
    const { waiting, faulty } = state
    if (before.up !== after.up || type === 'byzantine') {
      const others = faulty.filter((other) => other !== node)
      if (after.up !== 'down' && !after.byzantine) return { state: { waiting, faulty: others } }
      return { state: { waiting: waiting.filter(({ from }) => from !== node), faulty: [...others, node] } }
    }
    if (after.byzantine || (waiting.length === 0 && type !== 'op')) return { state }
    const paid = getNotesEmittedInStep({ effects }, 'pays').map(({ coin, to }) => ({
      coin: Number(coin),
      from: node,
      to: `${to}`,
    }))
    const accepted = getNotesEmittedInStep({ effects }, 'acceptsPayment').map(({ coin }) => coin)
    const open = [...waiting, ...paid].filter(({ coin }) => !accepted.includes(coin))
    return { state: { waiting: open.slice(-MAX_WAITING_PAYMENTS), faulty } }
  },
  findWaiting({ waiting, faulty }) {
    const payment = waiting.find(({ to }) => !faulty.includes(to))
    if (!payment) return undefined
    const { coin, from, to } = payment
    return { why: `${to} has not accepted ${from}’s payment of coin ${coin} yet.`, nodes: [to, from] }
  },
}

export const nakamotoInvariants = [noCoinSpentTwice, forksResolve, paymentsAreAccepted, acceptedPaymentsStay]
