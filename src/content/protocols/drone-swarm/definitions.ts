import type { BootInfo, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'

// ---------------------------------------------------------------- what members say

/** What a drone acts on, for as long as orders last. */
export interface Order {
  readonly type: 'order'
  readonly term: number
  /** How many rounds of orders its controller has given. */
  readonly round: number
  /** On the controller’s own clock: only to tell a new order of its own from an old one that was late. */
  readonly givenAt: Micros
}

/** A healthy drone without orders asks the controller that it knows for one. */
interface Ready {
  readonly type: 'ready'
}

interface Ack {
  readonly type: 'ack'
  readonly term: number
}

/** A drone asks to be the controller of a term. */
interface Candidacy {
  readonly type: 'candidacy'
  readonly term: number
}

/** A yes; a no is silence. */
interface Vote {
  readonly type: 'vote'
  readonly term: number
}

/** The answer to whoever commands, or stands, in a term that is over. */
interface NewerTerm {
  readonly type: 'newerTerm'
  readonly term: number
}

export type SwarmMessage = Order | Ready | Ack | Candidacy | Vote | NewerTerm

// ---------------------------------------------------------------- what a member remembers

interface Disk {
  readonly term: number
  /** For whom this member has voted in that term. */
  readonly vote: NodeId | null
}

/** The last order that a drone took. */
interface OrderTaken extends Omit<Order, 'type'> {
  readonly from: NodeId
  /** On the drone’s own clock: when it came, and until when it lasts. */
  readonly heardAt: Micros
  readonly until: Micros
  /** This order stopped the `silence` timer, because elections were off. */
  readonly stoppedSilenceTimer?: boolean
}

/** The first member is the command centre and has term 1 by appointment; the others are drones. All have a vote. */
export interface Member {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: Disk
  readonly order: OrderTaken | null
  /** It acts on that order. */
  readonly acts: boolean
  /** How many rounds of orders it has given, in command. */
  readonly round: number
  /** A candidate’s votes; whoever has acknowledged a controller’s last order. Itself among them. */
  readonly backers: readonly NodeId[]
  /** On its own clock. */
  readonly startedAt: Micros
  /** When it took command, or a majority last acknowledged an order of its own. */
  readonly backedAt: Micros
}

export function boot({ self, members, disk: left }: BootInfo<never>): Member {
  const isCentre = members[0] === self
  const disk = (left as Disk | undefined) ?? { term: 1, vote: isCentre ? self : null }
  return { self, members, disk, order: null, acts: false, round: 0, backers: [], startedAt: 0, backedAt: 0 }
}

export const isDrone = ({ self, members }: Member): boolean => members[0] !== self

export const othersOf = ({ self, members }: Member): readonly NodeId[] => members.filter((id) => id !== self)

// ---------------------------------------------------------------- what can be set, and what is told

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const raft = 'Ongaro & Ousterhout 2014, In Search of an Understandable Consensus Algorithm'

export const swarm = protocolSpec({
  types: {} as { state: Member; messages: SwarmMessage },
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
      source: `${raft}, §5.1`,
    },
    'one-vote-per-term': {
      title: 'Vote at most once per term',
      why: 'Two drones can both win a majority, and one term has two controllers.',
      source: `${raft}, §5.2`,
    },
    'vote-is-durable': {
      title: 'A vote is on disk before it is given',
      why: 'A drone that restarts forgets its vote and gives it again, and one term has two controllers.',
      source: `${raft}, §5.1`,
    },
    'majority-of-all': {
      title: 'A controller needs the votes of more than half of all',
      why: 'With a majority of those that answer, each part of a swarm that was cut in two elects its own.',
      source: `${raft}, §5.2`,
    },
  },
  sentences: {
    // In command
    commands: '{node} is in command, so it gives each of the {drones} drones an order every {everyMs} ms.',
    resigns: 'For {silentMs} ms fewer than {needed} of {size} have acknowledged an order, so {node} gives up command.',
    givesWay: '{from} knows of term {term}, so {node} gives way: term {old} is over.',

    // A drone
    acts: '{controller} gives an order, so {node} acts.',
    stops: '{node} has had no order for {ageMs} ms, so it stops.',
    carriesOn: '{node} has had no order for {ageMs} ms, so it carries on by itself.',
    refusesOrder:
      '{controller} gives an order in term {old}, but {node} knows of term {term}: it does not obey, and says so.',

    // Elections
    stands:
      '{node} has had no order for {silentMs} ms, so it stands for controller in term {term}. It needs {needed} of all {size} votes.',
    votes: '{candidate} asks first, so {node} votes for it in term {term}.',
    votesAgain: '{node} has voted for {vote} in term {term}, and votes for {candidate} as well.',
    hasVoted: '{node} has voted for {vote} in term {term}, so {candidate} does not get its vote.',
    wins: '{votes} of {size} have voted for {node}, so it is in command in term {term}.',
  },
})

export type Config = ConfigOf<typeof swarm>
export type Event = EventOf<typeof swarm>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Member>
