import { countWithNoun } from '../../../lib/format-text.ts'
import {
  chunkedListAt,
  chunkedListPush,
  chunkedListSlice,
  chunkedListTruncate,
} from '../../../core/engine/chunked-list.ts'
import type { EngineEffect, NodeId } from '../../../core/engine/protocol.ts'
import {
  countConfirmations,
  findBlockSpendingCoin,
  getBlocksSinceFork,
  setValueForCoin,
  type CoinPayment,
  type MinedBlock,
} from './block-tree.ts'
import { nakamotoSpec } from './definitions.ts'
import type { MinerDisk, MinerHandlerResult, MinerState, NakamotoConfig, NakamotoMessage } from './definitions.ts'

/** The steps that the handlers of honest miners and attackers share. */

const { note, send } = nakamotoSpec

export const sendToOtherMiners = ({ self, members }: MinerState, message: NakamotoMessage): readonly EngineEffect[] =>
  members.filter((member) => member !== self).map((member) => send(member, message))

/** Returns the next miner in the list of members, which is the default payee. */
export const getDefaultPayee = ({ self, members }: MinerState): NodeId =>
  members[(members.indexOf(self) + 1) % members.length] ?? self

/** Returns the number of a miner's coin with this index. The coins 1, 2, 3, … are dealt to the miners in turn. */
export const getOwnCoinNumber = ({ self, members }: MinerState, index: number): number =>
  index * members.length + members.indexOf(self) + 1

export const takeUnusedCoin = (miner: MinerState) => ({
  coin: getOwnCoinNumber(miner, miner.issued.coins),
  issued: { ...miner.issued, coins: miner.issued.coins + 1 },
})

export const hasPaymentWithCoin = (disk: MinerDisk, coin: number): boolean =>
  disk.pool.some((payment) => payment.coin === coin) || findBlockSpendingCoin(disk, coin) !== undefined

export function broadcastPayment(miner: MinerState, coin: number, to: NodeId): MinerHandlerResult {
  const { disk, self } = miner
  const payment = { coin, from: self, to }
  return {
    patch: hasPaymentWithCoin(disk, coin) ? {} : { disk: { ...disk, pool: [...disk.pool, payment] } },
    effects: [note('pays', { coin, to }), ...sendToOtherMiners(miner, { type: 'tx', payment })],
  }
}

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'

/** Creates a block on top of `parent`. Its id gets a suffix if the miner may already have used this height. */
export function createMinedBlock(miner: MinerState, parent: MinedBlock, payments: readonly CoinPayment[]) {
  const { coins, blocks, maxHeight } = miner.issued
  const [height, index] = [parent.height + 1, miner.members.indexOf(miner.self)]
  const letter = `${LETTERS[index % LETTERS.length]}${Math.floor(index / LETTERS.length) || ''}`
  const id = `${height}${letter}${height > maxHeight ? '' : `.${blocks + 1}`}`
  const block: MinedBlock = { id, height, parent: parent.id, miner: miner.self, payments }
  return { block, issued: { coins, blocks: blocks + 1, maxHeight: Math.max(maxHeight, height) } }
}

/**
 * Makes `tip`, which must be in the tree, the end of the chain. The payments of abandoned blocks return to the pool, and
 * the miner accepts each payment to itself that now has enough confirmations.
 */
export function switchChainToTip(miner: MinerState, before: MinerDisk, tip: MinedBlock, config: NakamotoConfig) {
  const added = getBlocksSinceFork(before, tip)
  const forkHeight = tip.height - added.length
  const removed = chunkedListSlice(before.chain, forkHeight + 1)
  const chain = added.reduce(
    (list, block) => chunkedListPush(list, block),
    chunkedListTruncate(before.chain, forkHeight + 1),
  )
  const tree = { ...before, chain }
  const undone = removed.flatMap(({ payments }) => payments)
  const pool = [...undone, ...before.pool].filter(({ coin }) => !findBlockSpendingCoin(tree, coin))
  const effects: EngineEffect[] = []
  let { accepted } = before
  for (const payment of undone) {
    const { coin, from, to } = payment
    const replacement = findBlockSpendingCoin(tree, coin)?.payments.find((other) => other.coin === coin)
    if (!replacement && from === miner.self)
      effects.push(note('resendsPayment', { coin }), ...sendToOtherMiners(miner, { type: 'tx', payment }))
    if (to !== miner.self || replacement?.to === to || !chunkedListAt(accepted, coin)) continue
    accepted = setValueForCoin(accepted, coin, null)
    effects.push(
      replacement
        ? note('paymentLost', { coin, to: replacement.to }, 'surprising')
        : note('paymentUnconfirmed', { coin }, 'surprising'),
    )
  }
  const acceptedHeight = Math.max(0, tip.height - config.confirmations + 1)
  for (const block of chunkedListSlice(chain, Math.min(before.acceptedHeight, forkHeight) + 1, acceptedHeight + 1)) {
    for (const { coin, from, to } of block.payments) {
      if (to !== miner.self || from === to || chunkedListAt(accepted, coin)) continue
      accepted = setValueForCoin(accepted, coin, true)
      const confirmations = countWithNoun(countConfirmations(tree, block), 'confirmation')
      effects.push(note('acceptsPayment', { coin, block: block.id, confirmations }))
    }
  }
  const disk: MinerDisk = { blocks: before.blocks, chain, spends: before.spends, pool, accepted, acceptedHeight }
  return { disk, removed, effects }
}
