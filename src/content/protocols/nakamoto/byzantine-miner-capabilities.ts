import type { ByzantineCapabilities, ForgedMessageFields } from '../../../core/engine/byzantine-types.ts'
import { chunkedListSlice } from '../../../core/engine/chunked-list.ts'
import { findBlockById } from './block-tree.ts'
import type { MinerState, NakamotoConfig, NakamotoMessage } from './definitions.ts'
import { getOwnCoinNumber } from './shared-miner-helpers.ts'

const OFFERED_HEIGHTS = 8
const OFFERED_COINS = 3

function toParts(message: NakamotoMessage): ForgedMessageFields {
  if (message.type === 'tx') return { coin: message.payment.coin, payee: message.payment.to }
  return { block: message.type === 'block' ? message.block.id : message.id }
}

/** A Byzantine miner cannot forge proof of work or spend the coins of others. The statechart runs its strategies. */
export const byzantineMinerCapabilities: ByzantineCapabilities<MinerState, null, NakamotoConfig> = {
  start: () => null,
  observe: () => null,
  toParts,
  partTypes: { block: { block: 'string' }, tx: { coin: 'number', payee: 'string' }, getBlock: { block: 'string' } },
  getForms({ node: { context: miner }, peers }) {
    const { self, members, disk, issued } = miner
    const recipients = peers.filter((peer) => members.includes(peer))
    const recent = chunkedListSlice(disk.blocks, disk.blocks.length - OFFERED_HEIGHTS).flat()
    const choices = recent.toReversed().map(({ id }) => ({ value: id }))
    const blockField = { name: 'block', label: 'Block', choices, isOpen: true } as const
    const coins = Array.from({ length: Math.min(OFFERED_COINS, issued.coins + 1) }, (_, i) => ({
      value: getOwnCoinNumber(miner, issued.coins - i),
    }))
    return [
      {
        type: 'block',
        recipients,
        fields: [blockField],
        build(parts) {
          const block = findBlockById(disk, String(parts['block']))
          return block ? { type: 'block', block } : `${self} has no proof of work for block ${parts['block']}`
        },
      },
      {
        type: 'tx',
        recipients,
        fields: [
          { name: 'coin', label: 'Coin', choices: coins },
          { name: 'payee', label: 'Payee', choices: [...recipients, self].map((value) => ({ value, label: value })) },
        ],
        build: ({ coin, payee }) => ({ type: 'tx', payment: { coin, from: self, to: payee } }),
      },
      { type: 'getBlock', recipients, fields: [blockField], build: ({ block }) => ({ type: 'getBlock', id: block }) },
    ]
  },
  strategies: {
    secret: {
      label: 'Mine in secret',
      help: 'Mines a private branch that pays a coin to itself. You decide when to pay a merchant with that coin and when to publish.',
    },
    'double-spend': {
      label: 'Double-spend',
      help: 'Finds one block in secret and then pays the next miner. Publishes once the payment is accepted and its branch is longer.',
    },
    selfish: {
      label: 'Mine selfishly',
      help: 'Withholds its blocks, and publishes them when the honest miners catch up.',
    },
    'invalid-blocks': { label: 'Mine invalid blocks', help: 'Spends a coin twice in every block that it finds.' },
  },
}
