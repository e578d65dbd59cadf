import {
  chunkedListAt,
  chunkedListLast,
  chunkedListPush,
  chunkedListReplace,
  chunkedListSlice,
  emptyChunkedList,
  toChunkedList,
  type ChunkedList,
  type NodeId,
} from '#kit'

/** A transaction that gives one coin to `to`. A coin can be spent only once, and only by its first owner, `from`. */
export interface Payment {
  readonly coin: number
  readonly from: NodeId
  readonly to: NodeId
}

export interface Block {
  /** Stands for the block's hash. It is the height and the miner's letter, such as `7B`. */
  readonly id: string
  readonly height: number
  readonly parent: string
  readonly miner: NodeId
  readonly payments: readonly Payment[]
  /** Set if an attacker mined the block in secret. Honest miners use it only to model γ. */
  readonly wasWithheld?: true
}

/** A value for some coins, indexed by the coin's number. */
export type ValuesByCoin<T> = ChunkedList<T | null>

export function setValueForCoin<T>(table: ValuesByCoin<T>, coin: number, value: T | null): ValuesByCoin<T> {
  let padded = table
  while (padded.length <= coin) padded = chunkedListPush(padded, null)
  return chunkedListReplace(padded, coin, value)
}

/** The valid blocks that a miner knows, and the branch that it follows. */
export interface BlockTree {
  /** All blocks, by height. */
  readonly blocks: ChunkedList<readonly Block[]>
  /** The miner's branch, from the genesis block to the tip. */
  readonly chain: ChunkedList<Block>
  /** The blocks on any branch that spend each coin. */
  readonly spends: ValuesByCoin<readonly Block[]>
}

const GENESIS: Block = { id: '0', height: 0, parent: '', miner: '', payments: [] }

export const GENESIS_BLOCK_TREE: BlockTree = {
  blocks: toChunkedList([[GENESIS]]),
  chain: toChunkedList([GENESIS]),
  spends: emptyChunkedList(),
}

export const getChainTip = ({ chain }: Pick<BlockTree, 'chain'>): Block => chunkedListLast(chain) ?? GENESIS

/** Returns the block on which a miner mines. An attacker may have a private branch. */
export const getMiningTip = (miner: { readonly disk: BlockTree; readonly privateTip: Block | null }): Block =>
  miner.privateTip ?? getChainTip(miner.disk)

export const findBlockById = ({ blocks }: BlockTree, id: string): Block | undefined =>
  chunkedListAt(blocks, Number.parseInt(id, 10))?.find((block) => block.id === id)

export const isBlockInChain = ({ chain }: Pick<BlockTree, 'chain'>, { id, height }: Block): boolean =>
  chunkedListAt(chain, height)?.id === id

/** Returns the number of blocks from `block` to the tip, including both. */
export const countConfirmations = ({ chain }: BlockTree, block: Block): number => chain.length - block.height

/** Returns `tip` and its ancestors that are not in the chain, oldest first. */
export function getBlocksSinceFork(tree: BlockTree, tip: Block): readonly Block[] {
  const branch: Block[] = []
  let block: Block | undefined = tip
  for (; block && !isBlockInChain(tree, block); block = findBlockById(tree, block.parent)) branch.push(block)
  return branch.toReversed()
}

export const findBlockSpendingCoin = (tree: BlockTree, coin: number): Block | undefined =>
  chunkedListAt(tree.spends, coin)?.find((block) => isBlockInChain(tree, block))

/** Returns true if `tip` or one of its ancestors spends the coin. `tip` must be in the tree. */
export function isCoinSpentOnBranch(tree: BlockTree, coin: number, tip: Block): boolean {
  const spends = chunkedListAt(tree.spends, coin)
  if (!spends) return false
  const branch = getBlocksSinceFork(tree, tip)
  const forkHeight = tip.height - branch.length
  return spends.some((block) =>
    block.height <= forkHeight ? isBlockInChain(tree, block) : branch.some(({ id }) => id === block.id),
  )
}

/** Returns a coin that the block spends twice, or that an ancestor has already spent. */
export function findCoinSpentTwice(tree: BlockTree, { parent, payments }: Block): number | undefined {
  return payments.find(
    ({ coin }, index) =>
      payments.findIndex((other) => other.coin === coin) < index ||
      isCoinSpentOnBranch(tree, coin, findBlockById(tree, parent) ?? GENESIS),
  )?.coin
}

/** Adds a block whose parent is in the tree. The chain stays as it is. */
export function addBlockToTree<Tree extends BlockTree>(tree: Tree, block: Block): Tree {
  const rivals = chunkedListAt(tree.blocks, block.height)
  const blocks = rivals
    ? chunkedListReplace(tree.blocks, block.height, [...rivals, block])
    : chunkedListPush(tree.blocks, [block])
  const spends = block.payments.reduce(
    (table, { coin }) => setValueForCoin(table, coin, [...(chunkedListAt(table, coin) ?? []), block]),
    tree.spends,
  )
  return { ...tree, blocks, spends }
}

/** Returns the blocks after the last common one of two chains. The cost depends only on the depth of the fork. */
export function diffBlockChains(before: BlockTree['chain'], after: BlockTree['chain']) {
  let common = Math.min(before.length, after.length)
  while (chunkedListAt(before, common - 1)?.id !== chunkedListAt(after, common - 1)?.id) common--
  return { removed: chunkedListSlice(before, common), added: chunkedListSlice(after, common) }
}

/** Returns `3B`, `3B and 4C`, or `3B to 9A`. */
export function formatBlockRange(blocks: readonly Block[]): string {
  const ends = new Set([blocks[0]?.id, blocks.at(-1)?.id])
  return [...ends].join(blocks.length > 2 ? ' to ' : ' and ')
}

export const formatPayments = (payments: readonly Payment[]): string =>
  payments.map(({ coin, to }) => `coin ${coin} to ${to}`).join(', ')
