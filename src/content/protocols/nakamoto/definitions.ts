import { emptyChunkedList } from '../../../core/engine/chunked-list.ts'
import type { NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { HandlerResult, ProtocolConfigOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import {
  GENESIS_BLOCK_TREE,
  type BlockTree,
  type CoinPayment,
  type ValuesByCoin,
  type MinedBlock,
} from './block-tree.ts'
import { getHashPowerPercentages } from './hash-power.ts'

export type NakamotoMessage =
  | { readonly type: 'tx'; readonly payment: CoinPayment }
  | { readonly type: 'block'; readonly block: MinedBlock }
  | { readonly type: 'getBlock'; readonly id: string }

export interface MinerDisk extends BlockTree {
  /** The payments that are not in the chain yet, at most one for each coin. */
  readonly pool: readonly CoinPayment[]
  /** The coins whose payment this miner has accepted as a merchant. */
  readonly accepted: ValuesByCoin<true>
  /** The chain has been searched for payments to accept up to this height. */
  readonly acceptedHeight: number
}

export interface MinerState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly hashPowerPct: number
  readonly disk: MinerDisk
  /** Received blocks whose parent is not in the tree yet. */
  readonly orphans: readonly MinedBlock[]
  /** The block on which an attacker mines instead of the public tip. */
  readonly privateTip: MinedBlock | null
  /** The unpublished end of the private branch, oldest first. These blocks are not in the tree. */
  readonly withheld: readonly MinedBlock[]
  /** The coin that an attacker pays to itself on the private branch, and to a merchant in public. */
  readonly attackCoin: number | null
  /** These counters survive even a lost disk. They stand for the uniqueness of hashes and keys. */
  readonly issued: { readonly coins: number; readonly blocks: number; readonly maxHeight: number }
}

const EMPTY_DISK: MinerDisk = { ...GENESIS_BLOCK_TREE, pool: [], accepted: emptyChunkedList(), acceptedHeight: 0 }

export const initMiner = ({
  self,
  members,
  config,
  disk,
  previousContext,
}: NodeBootInfo<NakamotoConfig>): MinerState => ({
  self,
  members,
  hashPowerPct: getHashPowerPercentages(config.shares, members.length)[members.indexOf(self)] ?? 0,
  disk: (disk as MinerDisk | undefined) ?? EMPTY_DISK,
  orphans: [],
  privateTip: null,
  withheld: [],
  attackCoin: null,
  issued: (previousContext as Partial<MinerState> | undefined)?.issued ?? { coins: 0, blocks: 0, maxHeight: 0 },
})

const SOURCE = 'Nakamoto 2008, Bitcoin: A Peer-to-Peer Electronic Cash System, §5'

export const nakamotoSpec = defineProtocolSpec({
  types: {} as { state: MinerState; messages: NakamotoMessage },
  timers: ['mining'],
  settings: {
    shares: {
      kind: 'text',
      default: '',
      example: '30, 20',
      isFixed: true,
      label: 'Hash power',
      unit: '%',
      help: 'One percentage for each of the first miners. The other miners split the rest equally.',
    },
    blockIntervalMs: {
      kind: 'number',
      default: 100,
      min: 10,
      max: 600_000,
      step: 10,
      unit: 'ms',
      label: 'Mean block interval',
      help: 'For all miners together. A longer interval causes fewer forks, but payments take longer. A change applies after each miner’s next block.',
    },
    confirmations: {
      kind: 'number',
      default: 2,
      min: 1,
      max: 100,
      step: 1,
      label: 'Confirmations (z)',
      help: 'A merchant accepts a payment after this many blocks, counting the payment’s own block.',
    },
    gamma: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 1,
      step: 0.05,
      label: 'Attacker’s advantage in a tie (γ)',
      help: 'The probability that an honest miner takes an attacker’s block in a tie, as if that block had arrived first.',
    },
    giveUpDeficit: {
      kind: 'number',
      default: 20,
      min: 1,
      max: 1000,
      step: 1,
      unit: 'blocks',
      label: 'Deficit at which a double spender gives up',
    },
  },
  safety: {
    'validate-blocks': {
      title: 'A miner rejects a block that spends a coin twice',
      why: 'One block from an attacker is enough to put two payments with the same coin into every chain.',
      source: SOURCE,
    },
    'longest-chain': {
      title: 'A miner switches to a longer branch',
      why: 'After a fork, each miner stays on the branch that it saw first, so the fork is never resolved.',
      source: SOURCE,
    },
  },
  sentences: {
    pays: '{node} pays coin {coin} to {to} and broadcasts the transaction.',
    poolsPayment: '{node} adds the payment of coin {coin} to its pool.',
    ignoresPayment: '{node} already has a payment with coin {coin}, so it ignores this one.',
    findsBlock: '{node} finds block {block} on top of block {parent} and broadcasts it.',
    findsBlockWithPayments:
      '{node} finds block {block} on top of block {parent} and broadcasts it. It pays {payments}.',
    knowsBlock: '{node} already has block {block}.',
    requestsParent: '{node} cannot connect block {block} to its tree, so it asks {from} for block {missing}.',
    sendsBlock: '{node} sends block {block} to {from}, which asked for it.',
    lacksBlock: '{node} has no published block {block} to send to {from}.',
    rejectsBlock: 'Block {block} spends coin {coin} twice in one chain, so {node} rejects it.',
    extendsChain: '{node} extends its chain to block {block} and mines on it.',
    keepsFirstSeen:
      'Blocks {block} and {tip} have the same height. {node} saw {tip} first, so it keeps mining on {tip}.',
    ignoresShorter: 'Block {block} is on a shorter branch, so {node} keeps mining on {tip}.',
    ignoresLonger: 'Block {block} is on a longer branch, but {node} keeps mining on {tip}.',
    takesAttackersBlock:
      'Blocks {block} and {tip} have the same height. With probability γ = {gamma}, {node} takes {block}.',
    reorganizes: 'The branch of block {block} is longer, so {node} switches to it and abandons {removed}.',
    acceptsPayment: 'The payment of coin {coin} in block {block} has {confirmations}, so {node} accepts it.',
    resendsPayment: '{node}’s payment of coin {coin} is not in the new chain, so {node} broadcasts it again.',
    paymentUnconfirmed:
      '{node} had accepted coin {coin}, but the new chain does not contain that payment. It is unconfirmed again.',
    paymentLost: '{node} had accepted coin {coin}, but the new chain pays that coin to {to}. The payment is lost.',
    startsPremining: '{node} will pay a merchant as soon as it has found one block in secret.',
    startsSecretBranch: '{node} starts a private branch on block {block}. It will pay coin {coin} to itself there.',
    startsSelfishMining: '{node} starts selfish mining. It will withhold the blocks that it finds.',
    startsInvalidBlocks: '{node} will spend a coin twice in every block that it finds.',
    tracksPublicChain: '{node} adds block {block} to its copy of the public tree.',
    withholdsBlock: '{node} finds block {block} and withholds it. The public chain has height {height}.',
    withholdsRefund: '{node} finds block {block} and withholds it. In this block, {node} pays coin {coin} to itself.',
    sendsInvalidBlock: '{node} finds block {block}, spends coin {coin} twice in it and broadcasts it.',
    publishes: '{node} publishes {blocks}. Its branch has height {own}, and the public chain has height {height}.',
    publishesDoubleSpend:
      'The payment has {confirmations}, and {node}’s private branch is longer than the public chain. {node} publishes {blocks}.',
    publishesToTie: 'The public chain has caught up, so {node} publishes {blocks} to create a tie.',
    publishesToWin: '{node}’s lead has shrunk to one block, so it publishes {blocks} to replace the public branch.',
    publishesToMatch: '{node} is still {lead} blocks ahead, so it publishes only {blocks}, to match the public chain.',
    winsTie: '{node} finds block {blocks} during the tie and publishes it at once. Its branch is now the longest.',
    abandonsBranch: '{node} abandons its branch at height {own}. The public chain has height {height}.',
    hasNothingToPublish: '{node} has no withheld blocks to publish.',
  },
})

export type NakamotoConfig = ProtocolConfigOf<typeof nakamotoSpec>
export type NakamotoEvent = ProtocolEventOf<typeof nakamotoSpec>
export type NakamotoEventOf<Type extends NakamotoEvent['type']> = Extract<NakamotoEvent, { readonly type: Type }>
export type MinerHandlerResult = HandlerResult<MinerState>
