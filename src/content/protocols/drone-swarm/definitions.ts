import type { NodeBootInfo, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'

/** A controller's order, which lets a drone act for `orderLastsMs`. */
export interface DroneOrderMessage {
  readonly type: 'order'
  readonly term: number
  /** The number of order broadcasts that the controller has made. */
  readonly round: number
  /** The send time on the controller's clock. Used only to detect that its orders arrive out of order. */
  readonly givenAt: Micros
}

/** A request for an order, sent by an idle drone to its last known controller. */
interface Ready {
  readonly type: 'ready'
}

interface Ack {
  readonly type: 'ack'
  readonly term: number
}

/** A vote request from a drone that wants to be the controller of `term`. */
interface VoteRequest {
  readonly type: 'candidacy'
  readonly term: number
}

/** A granted vote. There is no message for a denied vote. */
interface Vote {
  readonly type: 'vote'
  readonly term: number
}

/** The rejection of an order or vote request from a stale term. */
interface NewerTerm {
  readonly type: 'newerTerm'
  readonly term: number
}

export type SwarmMessage = DroneOrderMessage | Ready | Ack | VoteRequest | Vote | NewerTerm

interface Disk {
  readonly term: number
  /** The candidate that this member voted for in `term`. */
  readonly vote: NodeId | null
}

/** The latest order that a member accepted. */
interface AcceptedOrder extends Omit<DroneOrderMessage, 'type'> {
  readonly from: NodeId
  /** The receive time on the drone's clock, which `expiresAt` also uses. */
  readonly receivedAt: Micros
  readonly expiresAt: Micros
  /** Whether this order stopped the `silence` timer because elections were off. */
  readonly stoppedSilenceTimer?: boolean
}

/** The state of a swarm member. The first is the command centre, which controls term 1. The rest are drones. */
export interface SwarmMemberState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: Disk
  readonly order: AcceptedOrder | null
  readonly isActing: boolean
  /** The number of order broadcasts since this member became the controller. */
  readonly round: number
  /** The members that voted for this candidate or acknowledged this controller's last order, including itself. */
  readonly supporters: readonly NodeId[]
  /** The boot time on the member's own clock. */
  readonly startedAt: Micros
  /** The time when this member became the controller or a majority last acknowledged its order. */
  readonly lastQuorumAt: Micros
}

export function initSwarmMember({ self, members, disk: stored }: NodeBootInfo<never>): SwarmMemberState {
  const isCentre = members[0] === self
  const disk = (stored as Disk | undefined) ?? { term: 1, vote: isCentre ? self : null }
  return { self, members, disk, order: null, isActing: false, round: 0, supporters: [], startedAt: 0, lastQuorumAt: 0 }
}

export const isDrone = ({ self, members }: SwarmMemberState): boolean => members[0] !== self

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const raftPaper = 'Ongaro & Ousterhout 2014, In Search of an Understandable Consensus Algorithm'

export const droneSwarmSpec = defineProtocolSpec({
  types: {} as { state: SwarmMemberState; messages: SwarmMessage },
  timers: ['nextOrder', 'majority', 'expiry', 'silence'],
  settings: {
    withoutOrders: {
      kind: 'choice',
      default: 'stop',
      choices: ['stop', 'elect', 'carry on'],
      label: 'When no orders come, the drones',
      costs:
        'stop: one machine stops them all. elect: more than half of all must be alive and connected. carry on: two parts that are cut off from each other do different things.',
    },
    acks: {
      kind: 'flag',
      default: false,
      label: 'Each order is acknowledged',
      costs: 'Twice the messages. Without it a controller that is cut off cannot notice.',
    },
    orderEveryMs: {
      ...duration,
      default: 500,
      label: 'The controller gives an order every',
      costs: 'Shorter: more messages.',
    },
    orderLastsMs: {
      ...duration,
      default: 2000,
      label: 'A drone acts on an order for',
      costs:
        'Longer: drones go on for longer on the orders of a controller that is gone. Shorter: a few lost messages stop them.',
    },
    electionTimeoutMs: {
      kind: 'range',
      default: [600, 1200],
      min: 10,
      max: 60_000,
      label: 'A drone stands for controller after a silence of',
      unit: 'ms',
      costs:
        'Longer: a dead controller is replaced later. Narrower: more drones stand at the same time and split the vote.',
    },
  },
  safety: {
    'orders-expire': {
      title: 'An order that is too old is no order',
      why: 'Drones go on obeying a controller that is long gone.',
      source: 'Gray & Cheriton 1989, Leases',
    },
    'old-terms-are-refused': {
      title: 'A drone that knows a newer controller refuses the old one',
      why: 'An old controller comes back, and the drones obey it and the new one by turns.',
      source: `${raftPaper}, §5.1`,
    },
    'one-vote-per-term': {
      title: 'Vote at most once per term',
      why: 'Two drones can both win a majority, and one term has two controllers.',
      source: `${raftPaper}, §5.2`,
    },
    'vote-is-durable': {
      title: 'A vote is on disk before it is given',
      why: 'A drone that restarts forgets its vote and gives it again, and one term has two controllers.',
      source: `${raftPaper}, §5.1`,
    },
    'majority-of-all': {
      title: 'A controller needs the votes of more than half of all',
      why: 'With a majority of those that answer, each part of a swarm that was cut in two elects its own.',
      source: `${raftPaper}, §5.2`,
    },
  },
  sentences: {
    commands: '{node} is in command, so it gives each of the {drones} drones an order every {everyMs} ms.',
    resigns: 'For {silentMs} ms fewer than {needed} of {size} have acknowledged an order, so {node} gives up command.',
    givesWay: '{from} knows of term {term}, so {node} gives way: term {old} is over.',

    acts: '{controller} gives an order, so {node} acts.',
    stops: '{node} has had no order for {ageMs} ms, so it stops.',
    carriesOn: '{node} has had no order for {ageMs} ms, so it carries on by itself.',
    refusesOrder:
      '{controller} gives an order in term {old}, but {node} knows of term {term}: it does not obey, and says so.',

    stands:
      '{node} has had no order for {silentMs} ms, so it stands for controller in term {term}. It needs {needed} of all {size} votes.',
    votes: '{candidate} asks first, so {node} votes for it in term {term}.',
    votesAgain: '{node} has voted for {vote} in term {term}, and votes for {candidate} as well.',
    hasVoted: '{node} has voted for {vote} in term {term}, so {candidate} does not get its vote.',
    wins: '{votes} of {size} have voted for {node}, so it is in command in term {term}.',
  },
})

export type Config = ProtocolConfigOf<typeof droneSwarmSpec>
export type Event = ProtocolEventOf<typeof droneSwarmSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<SwarmMemberState>
