import type { Micros, NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { HandlerResult, ProtocolConfigOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'

/** Message 1 is ATTACK, and message i + 1 is ACK i. `sentAt` identifies messages that are left from an earlier night. */
export type TwoGeneralsMessage =
  | { readonly type: 'attack'; readonly number: number; readonly sentAt: Micros }
  | { readonly type: 'ack'; readonly number: number; readonly sentAt: Micros }

export interface TwoGeneralsState {
  readonly self: NodeId
  readonly other: NodeId
  /** The first general sends the odd-numbered messages. */
  readonly isFirst: boolean
  /** The numbers of the messages that this general must receive in order to attack. */
  readonly due: readonly number[]
  /** The number of the last message that it has received this night, or 0. */
  readonly received: number
  readonly nightStartedAt: Micros
  readonly hasCrashed: boolean
}

export function initTwoGeneralsNode({
  self,
  members,
  config,
  previousContext,
}: NodeBootInfo<TwoGeneralsConfig>): TwoGeneralsState {
  const isFirst = self === members[0]
  return {
    self,
    other: members.find((id) => id !== self) ?? self,
    isFirst,
    due: Array.from({ length: config.messages }, (_, i) => i + 1).filter((number) => (number % 2 === 0) === isFirst),
    received: 0,
    nightStartedAt: 0,
    hasCrashed: previousContext !== undefined,
  }
}

export const getGeneralsMessageName = (number: number): string => (number === 1 ? 'ATTACK' : `ACK ${number - 1}`)

export const getMissingGeneralsMessages = ({ due, received }: TwoGeneralsState): readonly number[] =>
  due.filter((number) => number > received)

/** Describes a general's knowledge, which each message deepens by one level: `n1 knows that n2 knows the plan`. */
export function describeGeneralsKnowledge({ self, other, isFirst, received }: TwoGeneralsState): string {
  if (received === 0) return isFirst ? `${self} knows the plan` : `${self} has received no plan`
  const levels = Array.from({ length: received }, (_, i) => `${i % 2 === 0 ? self : other} knows`)
  if (received <= 4) return `${levels.join(' that ')} the plan`
  return `${levels.slice(0, 2).join(' that ')} that … ${levels.at(-1)} the plan (${received} levels)`
}

export const twoGeneralsSpec = defineProtocolSpec({
  types: {} as { state: TwoGeneralsState; messages: TwoGeneralsMessage },
  timers: ['dawn'],
  settings: {
    messages: {
      kind: 'number',
      default: 4,
      min: 1,
      max: 10,
      step: 1,
      isFixed: true,
      label: 'Number of messages (k)',
      help: 'ATTACK is followed by k − 1 acknowledgements. Each is sent when the previous message arrives.',
    },
    copies: {
      kind: 'number',
      default: 1,
      min: 1,
      max: 5,
      step: 1,
      label: 'Copies per message',
      help: 'If the network loses each copy with probability p, it loses all c copies with probability pᶜ, which is never 0.',
    },
    nightMs: {
      kind: 'number',
      default: 200,
      min: 1,
      max: 60_000,
      step: 1,
      unit: 'ms',
      label: 'Time until dawn',
      help: 'Both generals decide at dawn. A message that arrives later counts as lost.',
    },
  },
  safety: {},
  sentences: {
    proposes: '{node} plans to attack at dawn and sends ATTACK to {other}.',
    acknowledges: '{node} receives {name} and sends {reply}. Now {knowledge}.',
    receivesLast: '{node} receives {name}, the last message. Now {knowledge}.',
    ignoresCopy: '{node} has already received {name}, so it ignores this copy.',
    tooLate: '{name} reaches {node} after its night has ended, so it changes nothing.',
    attacks: 'It is dawn, and {node} has received every message that it expected, so it attacks.',
    attacksUnconfirmed: 'It is dawn. {node} expects no acknowledgement, so it attacks.',
    staysInCamp: 'It is dawn, and {node} has not received {name}, so it does not attack.',
  },
})

export type TwoGeneralsConfig = ProtocolConfigOf<typeof twoGeneralsSpec>
export type TwoGeneralsEvent = ProtocolEventOf<typeof twoGeneralsSpec>
export type TwoGeneralsMessageEvent = Extract<TwoGeneralsEvent, { readonly type: 'attack' | 'ack' }>
export type TwoGeneralsHandlerResult = HandlerResult<TwoGeneralsState>
