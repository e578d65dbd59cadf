import { chunkedListSlice } from '../../../core/engine/chunked-list.ts'
import type { MessageLabel, NodeRoleDisplay, NodeState } from '../../../core/engine/protocol.ts'
import { createCollectionRowVisual, type ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { getChainTip } from './block-tree.ts'
import type { MinerState, NakamotoMessage } from './definitions.ts'

export const formatHashPower = ({ hashPowerPct }: MinerState): string => `${Math.round(10 * hashPowerPct) / 10}%`

export const viewMinerNode = ({ context }: NodeState<MinerState>): NodeRoleDisplay => ({
  kind: 'follower',
  label: 'miner',
  detail: formatHashPower(context),
})

const SHOWN_BLOCKS = 3

/** Shows the end of the branch on which the miner mines. */
export function getMinerVisuals({ context }: NodeState<MinerState>): readonly ProtocolVisual[] {
  const { disk, withheld, privateTip } = context
  const published = privateTip
    ? [privateTip].filter(() => withheld.length === 0)
    : chunkedListSlice(disk.chain, getChainTip(disk).height + 1 - SHOWN_BLOCKS)
  const items = [
    ...published.map(({ id }) => ({ text: id })),
    ...withheld.slice(-SHOWN_BLOCKS).map(({ id }) => ({ text: id, state: 'open' as const })),
  ]
  return [createCollectionRowVisual('chain', 'latest blocks', items)]
}

export function labelNakamotoMessage(message: NakamotoMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'tx':
      return { text: `TX(coin ${message.payment.coin})`, routine: false }
    case 'block':
      return { text: `BLOCK(${message.block.id})`, routine: false }
    case 'getBlock':
      return { text: `GET-BLOCK(${message.id})`, routine: false }
    default:
      return undefined
  }
}
