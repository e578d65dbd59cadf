import { countWithNoun } from '../../../lib/format-text.ts'
import type { EngineEffect } from '../../../core/engine/protocol.ts'
import {
  addBlockToTree,
  countConfirmations,
  findBlockById,
  findBlockSpendingCoin,
  formatBlockRange,
  getChainTip,
  isCoinSpentOnBranch,
  type MinedBlock,
} from './block-tree.ts'
import { nakamotoSpec } from './definitions.ts'
import type { MinerHandlerResult as Result, MinerState, NakamotoEvent, NakamotoEventOf } from './definitions.ts'
import {
  broadcastPayment,
  createMinedBlock,
  getDefaultPayee,
  sendToOtherMiners,
  switchChainToTip,
  takeUnusedCoin,
} from './shared-miner-helpers.ts'

/** The strategies of a Byzantine miner. Its `disk` holds the public tree, as an honest miner would see it. */

const { note } = nakamotoSpec

const isStrategy =
  (id: string) =>
  (_miner: MinerState, { strategy }: NakamotoEventOf<'strategyChange'>): boolean =>
    strategy === id

export const isDoubleSpendStrategy = isStrategy('double-spend')
export const isSecretMiningStrategy = isStrategy('secret')
export const isSelfishMiningStrategy = isStrategy('selfish')
export const isInvalidBlockStrategy = isStrategy('invalid-blocks')

/** Returns the height of the private branch minus the height of the public chain. */
export const getPrivateBranchLead = ({ disk, privateTip }: MinerState): number =>
  privateTip ? privateTip.height - getChainTip(disk).height : 0

// The private branch

const NO_BRANCH = { privateTip: null, withheld: [], attackCoin: null }

/** Returns the next private block. It has the attacker's payment to itself, and the pool's payments that fit. */
function createPrivateBlock(miner: MinerState) {
  const { self, disk, privateTip, withheld, attackCoin } = miner
  const parent = privateTip ?? getChainTip(disk)
  const lastPublished = findBlockById(disk, withheld[0]?.parent ?? parent.id) ?? parent
  const refund = attackCoin === null ? [] : [{ coin: attackCoin, from: self, to: self }]
  const payments = [...refund, ...disk.pool.filter(({ coin }) => coin !== attackCoin)].filter(
    ({ coin }) =>
      !isCoinSpentOnBranch(disk, coin, lastPublished) &&
      !withheld.some((block) => block.payments.some((payment) => payment.coin === coin)),
  )
  return createMinedBlock(miner, parent, payments)
}

export function withholdNewBlock(miner: MinerState): Result {
  const { block: found, issued } = createPrivateBlock(miner)
  const block: MinedBlock = { ...found, wasWithheld: true }
  const coin = block.payments.find((payment) => payment.coin === miner.attackCoin)?.coin
  return {
    patch: { issued, privateTip: block, withheld: [...miner.withheld, block] },
    effects: [
      coin === undefined
        ? note('withholdsBlock', { block: block.id, height: getChainTip(miner.disk).height })
        : note('withholdsRefund', { block: block.id, coin }),
    ],
  }
}

/** Broadcasts consecutive private blocks, and adds them to the attacker's own copy of the public tree. */
function publish(
  miner: MinerState,
  { config }: NakamotoEvent,
  blocks: readonly MinedBlock[],
  explain: (values: { blocks: string }) => EngineEffect,
): Result {
  const stored = blocks.reduce((tree, block) => addBlockToTree(tree, block), miner.disk)
  const last = blocks.at(-1)
  const { disk, effects } =
    last && last.height > getChainTip(stored).height
      ? switchChainToTip(miner, stored, last, config)
      : { disk: stored, effects: [] }
  return {
    patch: { disk, withheld: miner.withheld.slice(blocks.length) },
    effects: [
      explain({ blocks: formatBlockRange(blocks) }),
      ...blocks.flatMap((block) => sendToOtherMiners(miner, { type: 'block', block })),
      ...effects,
    ],
  }
}

const getHeights = ({ disk, privateTip }: MinerState) => ({
  own: privateTip?.height ?? 0,
  height: getChainTip(disk).height,
})

export const returnToPublicChain = (): Result => ({ patch: NO_BRANCH })

export const abandonPrivateBranch = (miner: MinerState): Result =>
  miner.privateTip ? { patch: NO_BRANCH, effects: [note('abandonsBranch', getHeights(miner))] } : {}

// Mining in secret: the user decides when to pay and when to publish

export function reserveDoubleSpendCoin(miner: MinerState): Result {
  const { coin, issued } = takeUnusedCoin(miner)
  return { patch: { attackCoin: coin, issued } }
}

export function startSecretBranch({ disk, attackCoin }: MinerState): Result {
  const privateTip = getChainTip(disk)
  return {
    patch: { privateTip },
    effects: [note('startsSecretBranch', { block: privateTip.id, coin: attackCoin ?? 0 })],
  }
}

export const canPublishWithheldBlocks = ({ withheld }: MinerState, { op }: NakamotoEventOf<'op'>): boolean =>
  op.op === 'publish' && withheld.length > 0

export const publishWithheldBlocks = (miner: MinerState, event: NakamotoEvent): Result =>
  publish(miner, event, miner.withheld, (values) => note('publishes', { ...values, ...getHeights(miner) }))

export const rejectPublishCommand = (): Result => ({ effects: [note('hasNothingToPublish')] })

// Double spending, as analyzed by Rosenfeld: the attacker starts one block ahead

export const notePreminingStart = (): Result => ({ effects: [note('startsPremining')] })

export const payMerchant = (miner: MinerState): Result =>
  broadcastPayment(miner, miner.attackCoin ?? 0, getDefaultPayee(miner))

/** Returns the confirmations that the attacker's payment to the merchant has in the public chain. */
export function countMerchantConfirmations({ disk, attackCoin }: MinerState): number {
  const block = findBlockSpendingCoin(disk, attackCoin ?? 0)
  return block ? countConfirmations(disk, block) : 0
}

export const canReverseAcceptedPayment = (miner: MinerState, { config }: NakamotoEvent): boolean =>
  getPrivateBranchLead(miner) > 0 && countMerchantConfirmations(miner) >= config.confirmations

export const publishDoubleSpend = (miner: MinerState, event: NakamotoEvent): Result =>
  publish(miner, event, miner.withheld, (values) =>
    note('publishesDoubleSpend', {
      ...values,
      confirmations: countWithNoun(countMerchantConfirmations(miner), 'confirmation'),
    }),
  )

export const isAttackerTooFarBehind = (miner: MinerState, { config }: NakamotoEvent): boolean =>
  getPrivateBranchLead(miner) <= -config.giveUpDeficit

// Selfish mining: Eyal and Sirer's Selfish-Mine

export const noteSelfishMiningStart = (): Result => ({ effects: [note('startsSelfishMining')] })

const getMatchedBlocks = ({ disk, withheld }: MinerState) => withheld.filter(({ height }) => height < disk.chain.length)

export const isPrivateBranchBehind = (miner: MinerState): boolean => getPrivateBranchLead(miner) < 0

export const isPrivateBranchTied = (miner: MinerState): boolean => getPrivateBranchLead(miner) === 0

/** Returns true if the public chain has reached the height of a withheld block. */
export const hasPrivateLeadShrunk = (miner: MinerState): boolean => getMatchedBlocks(miner).length > 0

export const hasPrivateLeadShrunkToOne = (miner: MinerState): boolean =>
  getPrivateBranchLead(miner) === 1 && hasPrivateLeadShrunk(miner)

export const publishBranchToTie = (miner: MinerState, event: NakamotoEvent): Result =>
  publish(miner, event, miner.withheld, (values) => note('publishesToTie', values))

export const publishBranchToWin = (miner: MinerState, event: NakamotoEvent): Result =>
  publish(miner, event, miner.withheld, (values) => note('publishesToWin', values))

export const publishBlocksToMatchHeight = (miner: MinerState, event: NakamotoEvent): Result =>
  publish(miner, event, getMatchedBlocks(miner), (values) =>
    note('publishesToMatch', { ...values, lead: getPrivateBranchLead(miner) }),
  )

export function winTieWithNewBlock(miner: MinerState, event: NakamotoEvent): Result {
  const { block, issued } = createPrivateBlock(miner)
  const result = publish(miner, event, [block], (values) => note('winsTie', values))
  return { ...result, patch: { ...result.patch, issued } }
}

// Invalid blocks

export const noteInvalidBlockAttack = (): Result => ({ effects: [note('startsInvalidBlocks')] })

export function broadcastInvalidBlock(miner: MinerState): Result {
  const { coin, issued: withCoin } = takeUnusedCoin(miner)
  const payments = [getDefaultPayee(miner), miner.self].map((to) => ({ coin, from: miner.self, to }))
  const { block, issued } = createMinedBlock({ ...miner, issued: withCoin }, getChainTip(miner.disk), payments)
  return {
    patch: { issued },
    effects: [
      note('sendsInvalidBlock', { block: block.id, coin }),
      ...sendToOtherMiners(miner, { type: 'block', block }),
    ],
  }
}
