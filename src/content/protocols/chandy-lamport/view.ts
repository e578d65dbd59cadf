import type { MessageLabel, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { Bank, MoneyMessage } from './definitions.ts'

export const view = ({ context }: NodeState<Bank>): View => ({
  kind: 'other',
  label: `has ${context.disk.balance}`,
})

/** Its part of the latest count. */
export function marks({ context: { disk } }: NodeState<Bank>): readonly Visual[] {
  const part = disk.parts.at(-1)
  const had: readonly Item[] = part
    ? [{ at: 'had', text: `${part.had}`, description: `It had ${part.had} when it was counted.` }]
    : []
  const arrived: readonly Item[] = part?.arrived
    ? [
        {
          at: 'on the way',
          text: `+ ${part.arrived}`,
          description: `${part.arrived} was on its way here when the banks were counted.`,
        },
      ]
    : []
  return [createRow('counted', 'Counted', [...had, ...arrived])]
}

export function label(sent: MoneyMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'payment':
      return { text: `${sent.amount}`, routine: false }
    case 'marker':
      return { text: 'count', routine: false }
    case 'missing':
      return { text: 'send again', routine: true }
    case 'report':
      return { text: `counted ${sent.sum}`, routine: false }
    default:
      return undefined
  }
}
