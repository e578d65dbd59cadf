import type { View, Message, Micros, NodeState, MessageLabel, Protocol } from '../../../core/engine/protocol.ts'
import { NO_TOGGLE_FAULTS } from '../../../core/engine/interventions.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import type { MessageId, LossReason } from '../../../core/engine/trace.ts'
import type { InFlightMessage, LinkView, NodeView, World } from '../../../core/engine/world.ts'
import type { Ending } from '../undelivered.ts'
import type { Placeable } from '../layout/regions.ts'

// Worlds made by hand: a node's context is its view, a message its label.

const ms = (value: number): Micros => value * 1000

export const protocol = {
  id: 'hand-made',
  view: (state: NodeState) => (state.context as { face: View }).face,
  label: (message: Message) => message as Message & MessageLabel,
} as unknown as Protocol

export const leader = (epoch: number): Partial<View> => ({
  kind: 'leader',
  epoch,
  label: `LEADER T${epoch}`,
})

export function node(id: string, face: Partial<View> = {}, view: Partial<NodeView> = {}): NodeView {
  const client = id.startsWith('c')
  const whole: View = {
    kind: client ? 'client' : 'follower',
    label: client ? 'idle' : 'follower T1',
    ...face,
  }
  return {
    state: {
      id,
      role: 'server',
      up: 'up',
      leaf: { index: 0, id: '', value: '', path: '' },
      context: { face: whole },
    },
    client,
    clock: { wall: 0, mono: 0, offset: 0, driftPpm: 0 },
    timers: [],
    slowUs: 0,
    ...NO_TOGGLE_FAULTS,
    disk: undefined,
    deferredCount: 0,
    inbox: [],
    ...view,
  }
}

/** The same node with another life. */
export const being = (view: NodeView, up: NodeState['up']): NodeView => ({
  ...view,
  state: { ...view.state, up },
})

const birth = (from: string, to: string, sentAtMs: number, type = 'append'): MessageId => ({
  from,
  to,
  type,
  sentAt: ms(sentAtMs),
  k: 0,
  copy: 0,
})

const pill = (text: string, routine = false) => ({ type: 'append', text, routine })

export const flight = (from: string, to: string, sentAtMs: number, arrivesAtMs: number): InFlightMessage => ({
  messageId: birth(from, to, sentAtMs),
  message: pill('Append'),
  arrivesAt: ms(arrivesAtMs),
  sendId: 0,
})

export const ending = (
  from: string,
  to: string,
  atMs: number,
  why: LossReason,
  more: Partial<Ending> = {},
): Ending => ({
  id: 0,
  at: ms(atMs),
  step: 1,
  cause: -1,
  kind: 'gone',
  node: to,
  birth: birth(from, to, atMs - 5),
  message: pill('Append'),
  send: 0,
  why,
  progress: 0.5,
  ...more,
})

export const link = (from: string, to: string, more: Partial<LinkView> = {}): LinkView => ({
  from,
  to,
  cut: false,
  lossPct: 0,
  slowUs: 0,
  since: 0,
  ...more,
})

export const world = (nodes: readonly NodeView[], more: Partial<World> = {}): World => ({
  at: 0,
  step: 0,
  nodes,
  inFlight: [],
  links: [],
  sides: [],
  operations: [],
  messagesSent: 0,
  bytesSent: 0,
  config: { rules: {} },
  script: [],
  ...more,
})

/** n1 is S1, c1 is Ana. A pace of 1000: a virtual second takes a second. */
export function planOf({ nodes }: World, topology?: readonly (readonly [string, string])[]): Plan {
  const named = nodes.map(({ state: { id }, client }) => ({
    id,
    client,
    name: id.replace('n', 'S').replace('c1', 'Ana').replace('c2', 'Ben'),
  }))
  return {
    nodes: named,
    protocol,
    pace: 1000,
    scenario: { network: topology ? { topology } : {} },
  } as unknown as Plan
}

/** So many servers n1, n2, … and clients c1, c2, …. */
export const cluster = (servers: number, clients: number): readonly Placeable[] => [
  ...Array.from({ length: servers }, (_, i) => ({ id: `n${i + 1}`, client: false })),
  ...Array.from({ length: clients }, (_, i) => ({ id: `c${i + 1}`, client: true })),
]
