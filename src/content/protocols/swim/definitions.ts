import type { NodeBootInfo, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { Decision as DecisionOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'

/** A member's status (`is`) and incarnation number (`life`). A member increments the latter to refute a suspicion. */
export interface SwimMemberStatus {
  readonly is: 'alive' | 'suspect' | 'dead'
  readonly life: number
}

export interface MembershipUpdate extends SwimMemberStatus {
  readonly about: NodeId
}

/** Membership updates are piggybacked on probe messages and need no messages of their own (§4.1). */
interface Piggyback {
  readonly news: readonly MembershipUpdate[]
  /** Set if the sender is not an initial member. A recipient that does not know it adds it to the group. */
  readonly joined?: true
}

/** A direct probe. `asker` is the member that requested it with a `pingReq`, or `null` for the sender's own probe. */
interface Ping extends Piggyback {
  readonly type: 'ping'
  readonly asker: NodeId | null
  /** Set if the sender has joined and has not received the membership list yet. */
  readonly wantsList?: true
}

interface PingReq extends Piggyback {
  readonly type: 'pingReq'
  readonly target: NodeId
}

/** The response to a ping, which confirms that member `of` is alive. */
interface Ack extends Piggyback {
  readonly type: 'ack'
  readonly of: NodeId
  readonly asker: NodeId | null
  /** The sender's membership list, in response to `wantsList`. */
  readonly list?: readonly MembershipUpdate[]
}

export type SwimMessage = Ping | PingReq | Ack

export interface SwimMembershipEntry extends SwimMemberStatus {
  /** The time of the last status change, on the local clock. */
  readonly since: Micros
}

/** A buffered membership update, with the number of times that it has been piggybacked. */
export interface PiggybackedUpdate extends MembershipUpdate {
  readonly sendCount: number
}

export interface SwimNodeState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly incarnation: number
  readonly membership: Readonly<Record<NodeId, SwimMembershipEntry>>
  /** The members still to be probed in this round-robin pass, in order (§4.3). */
  readonly probeOrder: readonly NodeId[]
  readonly target: NodeId | null
  readonly gossip: readonly PiggybackedUpdate[]
  /** Set once a joining member has received the membership list. */
  readonly hasList?: true
}

export const initSwimNode = ({ self, members }: NodeBootInfo<never>): SwimNodeState => ({
  self,
  members,
  incarnation: 0,
  membership: Object.fromEntries(
    members.flatMap((id) => (id === self ? [] : [[id, { is: 'alive', life: 0, since: 0 } as const]])),
  ),
  probeOrder: [],
  target: null,
  gossip: [],
})

/** Returns the other members that are alive or only suspected. */
export const getLivePeers = ({ membership }: SwimNodeState): readonly NodeId[] =>
  Object.entries(membership).flatMap(([id, { is }]) => (is === 'dead' ? [] : [id]))

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const citeSwim = (section: string) => `Das, Gupta & Motivala 2002, SWIM, ${section}`

export const swimSpec = defineProtocolSpec({
  types: {} as { state: SwimNodeState; messages: SwimMessage },
  timers: ['period', 'ack', 'suspicion'],
  settings: {
    periodMs: {
      ...duration,
      default: 1000,
      label: 'Each member checks one other every',
      costs: 'Shorter: more messages. Longer: a death is noticed later.',
    },
    ackMs: {
      ...duration,
      default: 200,
      label: 'A member is tried through others if it has not answered within',
      costs: 'Shorter than a round trip: others are asked every time.',
    },
    helpers: {
      kind: 'number',
      default: 3,
      min: 0,
      max: 5,
      step: 1,
      label: 'Others that are asked to try',
      costs: 'More: four messages each, whenever somebody does not answer.',
    },
    suspicionMs: {
      ...duration,
      default: 3000,
      label: 'A suspected member may object for',
      costs: 'Shorter: slow members are taken for dead. Longer: dead ones are counted in for longer.',
    },
    inStep: {
      kind: 'flag',
      default: false,
      label: 'Members that start together begin their periods together',
      costs: 'On: all probes come at once, as the paper’s analysis has it.',
    },
    listOnJoin: {
      kind: 'flag',
      default: false,
      label: 'Whoever joins is told all members by the first that answers',
      costs:
        'On: one message grows with the group. Off: of others that have joined, it knows only those that it hears of or from.',
    },
    deathIsFinal: {
      kind: 'flag',
      default: false,
      label: 'Whoever is taken for dead stays out for good',
      costs: 'On: as in the paper, and each mistake makes the group smaller. Off: the dead are probed now and then.',
    },
  },
  safety: {
    'suspect-first': {
      title: 'A member that does not answer is suspected first, and may object',
      why: 'After a few lost messages, everybody can take a healthy member for dead.',
      source: citeSwim('§4.2'),
    },
  },
  sentences: {
    joins: '{peer} speaks to {node}, which did not know it: {node} counts it in, and says so.',
    getsList: '{from} tells {node} who is there: {count} more than it knew of.',
    heardOfNew: '{from} tells {node} that {peer} is there too.',
    asksOthers: '{peer} has not answered {node}, so {node} asks {helpers} to try.',
    suspects: 'Nobody has told {node} that {peer} answers, so it suspects {peer}, and says so.',
    buries: 'Nobody has told {node} that {peer} answers, so it takes {peer} for dead, and says so.',
    gaveUp: '{peer} has not objected for {waitedMs} ms, so {node} takes it for dead, and says so.',
    heardSuspicion: '{from} tells {node} that {peer} is suspected.',
    heardDeath: '{from} tells {node} that {peer} is dead, and {node} believes it.',
    heardLife: '{from} tells {node} that {peer} lives after all.',
    objects: '{node} hears that it is {what}, so it says that it lives.',
  },
})

export type Event = ProtocolEventOf<typeof swimSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<SwimNodeState>
