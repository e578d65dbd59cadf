import type { MessageLabel, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import { livingOf } from './definitions.ts'
import type { Member, News, SwimMessage } from './definitions.ts'

export const view = ({ context }: NodeState<Member>): View => ({
  kind: 'other',
  label: `counts ${livingOf(context).length + 1}`,
})

/** Of whom it thinks that they may be dead, or are. */
export const marks = ({ context: { known } }: NodeState<Member>): readonly Visual[] => [
  createRow(
    'dead',
    'Takes for dead',
    Object.entries(known).flatMap(([id, { is }]) => {
      if (is === 'alive') return []
      const isSuspect = is === 'suspect'
      const says = isSuspect ? `${id} may be dead.` : `${id} is dead, as far as is known here.`
      return [{ at: id, text: id, state: isSuspect ? 'doubt' : 'out', description: says }]
    }),
  ),
]

export function label(sent: SwimMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'ping':
      return withNews('ping', sent.news)
    case 'ack':
      return withNews(sent.asker === null ? 'ack' : `${sent.of} answers`, sent.news)
    case 'pingReq':
      return withNews(`try ${sent.target}`, sent.news, false)
    default:
      return undefined
  }
}

const WORDS = { alive: 'lives', suspect: 'dead?', dead: 'dead' } as const

/** The first of them will do. */
function withNews(what: string, [first]: readonly News[], isRoutine = first === undefined): MessageLabel {
  return { text: first ? `${what}: ${first.about} ${WORDS[first.is]}` : what, routine: isRoutine }
}
