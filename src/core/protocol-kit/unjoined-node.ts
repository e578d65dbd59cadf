import type { NodeState, Protocol, Role, View } from '../engine/protocol.ts'
import { role } from './role.ts'
import { protocolSpec } from './protocol-spec.ts'
import type { Decision as DecisionOf, EventOf } from './protocol-spec.ts'

/**
 * A server that is plugged in while the others are at work. Nobody has told them of it, and it has no list of them: if it took itself
 * for one of them, a majority as it counts and a majority as they count need not share a server.
 */
export const newcomer = protocolSpec({
  types: {} as { state: object; messages: never },
  timers: [],
  settings: {},
  safety: {},
  sentences: {
    belongsNowhere: '{node} is a new machine and belongs to no cluster yet, so it takes no part.',
    newcomerAsked: '{node} belongs to no cluster yet, so it sends {client} away.',
    newcomerOrdered: '{node} belongs to no cluster yet, so there is nothing that it could change.',
  },
})
const { note, send } = newcomer

type On<Type extends string> = Extract<EventOf<typeof newcomer>, { readonly type: Type }>
type Decision = DecisionOf<object>

const rules = {
  standBy: (): Decision => ({ effects: [note('belongsNowhere')] }),
  sendAway: (_state: object, { from, message }: On<'request'>): Decision => ({
    effects: [send(from, { type: 'redirect', id: message.id }), note('newcomerAsked', { client: from })],
  }),
  changeNothing: (): Decision => ({ effects: [note('newcomerOrdered')] }),
}

export const newcomerRole: Role = role(newcomer, rules, {
  start: () => ({}),
  chart: {
    initial: 'outside',
    states: {
      outside: {
        on: {
          start: { actions: 'standBy' },
          request: { actions: 'sendAway' },
          op: { actions: 'changeNothing' },
        },
      },
    },
  },
})

export const viewOfNewcomer: View = { kind: 'other', label: 'in no cluster yet' }

export const isMember = (node: NodeState): boolean => node.role !== 'newcomer'

/** What is to be said of a node that is none of a protocol's own. */
const ofOthers = {
  marks: [],
  replica: [],
  replicaInPieces: [],
  copiesOf: 0,
  owes: [],
  takesWrites: false,
  clusterOf: undefined,
} as const

type Question = keyof typeof ofOthers

/** A protocol is asked about no newcomer, and about no node that it does not know. */
export function aboutOwnNodes(protocol: Protocol, knows: (node: NodeState, asked?: Question) => boolean): Protocol {
  const about = Object.entries(ofOthers).flatMap(([name, answer]) => {
    const asked = name as Question
    const ask = protocol[asked] as ((node: NodeState, key: string) => unknown) | undefined
    const answerOf = (node: NodeState, key: string) =>
      isMember(node) && knows(node, asked) ? ask?.(node, key) : answer
    return ask ? [[name, answerOf]] : []
  })
  return {
    ...protocol,
    ...(Object.fromEntries(about) as Partial<Protocol>),
    view: (node) => (isMember(node) ? protocol.view(node) : viewOfNewcomer),
    isReplica: (node, key, servers) =>
      isMember(node) && knows(node) && (protocol.isReplica?.(node, key, servers?.filter(isMember)) ?? true),
    operations: protocol.operations.map((operation) => {
      const { serverArgument: names } = operation
      if (!names?.candidates) return operation
      return {
        ...operation,
        serverArgument: { ...names, candidates: (node) => (isMember(node) ? (names.candidates?.(node) ?? []) : []) },
      }
    }),
  }
}
