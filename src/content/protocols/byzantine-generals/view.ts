import type { MessageLabel, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type ItemState } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import { isCommander } from './rules.ts'
import { isTied } from './definitions.ts'
import type { General, GeneralsMessage, Plan } from './definitions.ts'

const FACES = { attack: 'ATTACKS', retreat: 'RETREATS' } as const

export const view = ({ context }: NodeState<General>): View => ({
  kind: isCommander(context) ? 'leader' : 'follower',
  label: context.does === null ? 'waits' : FACES[context.does],
})

/** What an officer has heard, and from whom. */
export const marks = ({ context: general }: NodeState<General>): readonly Visual[] => [
  createRow(
    'voices',
    'Was told',
    general.members.flatMap((id) => {
      const plan = general.voices[id]
      if (plan === undefined) return []
      return [{ at: id, text: plan, state: stateOf(general, plan), description: `${id} says: ${plan}.` }]
    }),
  ),
]

function stateOf(general: General, plan: Plan): ItemState {
  if (general.does === null) return 'open'
  if (isTied(general)) return 'doubt'
  return plan === general.does ? 'plain' : 'out'
}

export function label(sent: GeneralsMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'order':
      return { text: `${sent.plan}!`, routine: false }
    case 'report':
      return { text: `I was told: ${sent.plan}`, routine: false }
    default:
      return undefined
  }
}
