import type { EngineEffect } from '../../../core/engine/protocol.ts'
import { sampleExponential } from '../../../core/engine/random.ts'
import {
  addBlockToTree,
  findBlockById,
  findCoinSpentTwice,
  formatBlockRange,
  getBlocksSinceFork,
  getChainTip,
  type MinedBlock,
} from './block-tree.ts'
import { nakamotoSpec } from './definitions.ts'
import type {
  MinerDisk,
  MinerHandlerResult as Result,
  MinerState,
  NakamotoConfig,
  NakamotoEvent,
  NakamotoEventOf,
} from './definitions.ts'
import {
  broadcastPayment,
  createMinedBlock,
  getDefaultPayee,
  hasPaymentWithCoin,
  sendToOtherMiners,
  switchChainToTip,
  takeUnusedCoin,
} from './shared-miner-helpers.ts'

/** An honest miner, in the order of the steps in Nakamoto's §5. */

const { note, send, startTimer } = nakamotoSpec

type OnBlock = NakamotoEventOf<'block'>

// Transactions

export const isPayCommand = (_miner: MinerState, { op }: NakamotoEventOf<'op'>): boolean => op.op === 'pay'

/** Pays a coin to the miner in the command's key. An attacker first uses the coin that it plans to spend twice. */
export function sendCoinPayment(miner: MinerState, { op }: NakamotoEventOf<'op'>): Result {
  const { self, members, attackCoin, disk } = miner
  const to = members.find((member) => member === op.key && member !== self) ?? getDefaultPayee(miner)
  if (attackCoin !== null && !hasPaymentWithCoin(disk, attackCoin)) return broadcastPayment(miner, attackCoin, to)
  const { coin, issued } = takeUnusedCoin(miner)
  const result = broadcastPayment(miner, coin, to)
  return { ...result, patch: { ...result.patch, issued } }
}

export const isCoinUnspent = ({ disk }: MinerState, { message }: NakamotoEventOf<'tx'>): boolean =>
  !hasPaymentWithCoin(disk, message.payment.coin)

export const addToMempool = ({ disk }: MinerState, { message: { payment } }: NakamotoEventOf<'tx'>): Result => ({
  patch: { disk: { ...disk, pool: [...disk.pool, payment] } },
  effects: [note('poolsPayment', { coin: payment.coin }, 'routine')],
})

export const ignoreSpentCoinPayment = (_miner: MinerState, { message }: NakamotoEventOf<'tx'>): Result => ({
  effects: [note('ignoresPayment', { coin: message.payment.coin }, 'routine')],
})

// Mining

/** Simulates hashing with an exponential delay. It is memoryless, so the timer keeps running when the tip changes. */
export function startMiningTimer({ hashPowerPct }: MinerState, { config, random }: NakamotoEvent): Result {
  if (hashPowerPct < 0.001) return {}
  const meanMs = (100 * config.blockIntervalMs) / hashPowerPct
  return { effects: [startTimer('mining', meanMs * sampleExponential(random(), 'work'))] }
}

export function broadcastNewBlock(miner: MinerState, { config }: NakamotoEvent): Result {
  const { block, issued } = createMinedBlock(miner, getChainTip(miner.disk), miner.disk.pool)
  const { disk, effects } = switchChainToTip(miner, addBlockToTree(miner.disk, block), block, config)
  const values = { block: block.id, parent: block.parent }
  const payments = block.payments.map(({ coin, to }) => `coin ${coin} to ${to}`).join(', ')
  return {
    patch: { disk, issued },
    effects: [
      payments ? note('findsBlockWithPayments', { ...values, payments }) : note('findsBlock', values),
      ...sendToOtherMiners(miner, { type: 'block', block }),
      ...effects,
    ],
  }
}

// Receiving blocks

export const isKnownBlock = ({ disk, orphans }: MinerState, { message: { block } }: OnBlock): boolean =>
  findBlockById(disk, block.id) !== undefined || orphans.some(({ id }) => id === block.id)

export const ignoreKnownBlock = (_miner: MinerState, { message }: OnBlock): Result => ({
  effects: [note('knowsBlock', { block: message.block.id }, 'routine')],
})

export const isOrphanBlock = ({ disk }: MinerState, { message }: OnBlock): boolean =>
  findBlockById(disk, message.block.parent) === undefined

/** Asks for the newest missing ancestor. Each new block repeats the request, in case it was lost. */
export function requestParentBlock({ orphans }: MinerState, { from, message: { block } }: OnBlock): Result {
  const parents = new Map(orphans.map(({ id, parent }) => [id, parent]))
  let missing = block.parent
  for (let next = parents.get(missing); next !== undefined; next = parents.get(missing)) missing = next
  return {
    patch: { orphans: [...orphans, block] },
    effects: [
      note('requestsParent', { block: block.id, from, missing }),
      send(from, { type: 'getBlock', id: missing }),
    ],
  }
}

export function sendRequestedBlock({ disk }: MinerState, { from, message }: NakamotoEventOf<'getBlock'>): Result {
  const block = findBlockById(disk, message.id)
  const values = { block: message.id, from }
  if (!block) return { effects: [note('lacksBlock', values)] }
  return { effects: [note('sendsBlock', values, 'routine'), send(from, { type: 'block', block })] }
}

/** Adds a block and the orphans that descend from it, as far as they are valid. `best` is the highest added block. */
function connectBlocks(miner: MinerState, first: MinedBlock, config: NakamotoConfig) {
  let { disk, orphans } = miner
  let best: MinedBlock | undefined
  const rejections: EngineEffect[] = []
  const queue = [first]
  for (const block of queue) {
    const coin = config.rules['validate-blocks'] ? findCoinSpentTwice(disk, block) : undefined
    if (coin !== undefined) {
      rejections.push(note('rejectsBlock', { block: block.id, coin }))
      continue
    }
    disk = addBlockToTree(disk, block)
    if (block.height > (best?.height ?? 0)) best = block
    queue.push(...orphans.filter(({ parent }) => parent === block.id))
  }
  if (queue.length > 1) orphans = orphans.filter((orphan) => !queue.includes(orphan))
  return { disk, orphans, best, rejections }
}

/** Returns the name of the note that explains the choice between the current tip and `block`. */
function chooseBranch(miner: MinerState, disk: MinerDisk, block: MinedBlock, { config, random }: OnBlock) {
  const tip = getChainTip(disk)
  if (block.height < tip.height) return 'ignoresShorter'
  const maySwitch = config.rules['longest-chain']
  if (block.height === tip.height) {
    const isRushed = maySwitch && block.wasWithheld && !tip.wasWithheld && !miner.privateTip && random() < config.gamma
    return isRushed ? 'takesAttackersBlock' : 'keepsFirstSeen'
  }
  if (getBlocksSinceFork(disk, block)[0]?.parent === tip.id) return 'extendsChain'
  return maySwitch ? 'reorganizes' : 'ignoresLonger'
}

export function validateAndChooseChain(miner: MinerState, event: OnBlock): Result {
  const { config, message } = event
  const { disk, orphans, best, rejections } = connectBlocks(miner, message.block, config)
  if (!best) return { effects: rejections }
  const choice = chooseBranch(miner, disk, best, event)
  const values = { block: best.id, tip: getChainTip(disk).id, gamma: config.gamma }
  // The notes about the chain say what a miner mines on, and an attacker with a private branch mines on that branch.
  const describe = (honest: EngineEffect) =>
    miner.privateTip ? note('tracksPublicChain', { block: best.id }, 'routine') : honest
  if (choice === 'ignoresShorter' || choice === 'keepsFirstSeen' || choice === 'ignoresLonger')
    return { patch: { disk, orphans }, effects: [...rejections, describe(note(choice, values))] }
  const switched = switchChainToTip(miner, disk, best, config)
  const explanation =
    choice === 'reorganizes'
      ? note(choice, { block: best.id, removed: formatBlockRange(switched.removed) })
      : note(choice, values, choice === 'extendsChain' ? 'routine' : 'significant')
  return {
    patch: { disk: switched.disk, orphans },
    effects: [...rejections, describe(explanation), ...switched.effects],
  }
}
