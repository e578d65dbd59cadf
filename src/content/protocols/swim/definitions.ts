import type { BootInfo, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'

// ---------------------------------------------------------------- what members say

/** How a member stands, in one of its lives: it begins a new one to prove that it lives (the paper's incarnation number). */
export interface Standing {
  readonly is: 'alive' | 'suspect' | 'dead'
  readonly life: number
}

export interface News extends Standing {
  readonly about: NodeId
}

/** News travel on the probes, and cost no message of their own (§4.1). */
interface WithNews {
  readonly news: readonly News[]
  /** The sender was not there from the beginning: whoever does not know it counts it in. */
  readonly joined?: true
}

/** Do you live? `asker`: on whose behalf; null: on the sender's own. */
interface Ping extends WithNews {
  readonly type: 'ping'
  readonly asker: NodeId | null
  /** The sender has joined, and has not yet been told who else is there. */
  readonly wantsList?: true
}

interface PingReq extends WithNews {
  readonly type: 'pingReq'
  readonly target: NodeId
}

/** `of` lives. */
interface Ack extends WithNews {
  readonly type: 'ack'
  readonly of: NodeId
  readonly asker: NodeId | null
  /** All that the sender counts. */
  readonly list?: readonly News[]
}

export type SwimMessage = Ping | PingReq | Ack

// ---------------------------------------------------------------- what a member knows

export interface Known extends Standing {
  /** On this member's own clock. */
  readonly since: Micros
}

/** How often a piece of news has been passed on. */
export interface Rumour extends News {
  readonly told: number
}

export interface Member {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly life: number
  readonly known: Readonly<Record<NodeId, Known>>
  /** Who is still to be probed in this round, in this order (§4.3). */
  readonly round: readonly NodeId[]
  readonly target: NodeId | null
  readonly rumours: readonly Rumour[]
  /** It has joined, and has been told who else is there. */
  readonly hasList?: true
}

export const boot = ({ self, members }: BootInfo<never>): Member => ({
  self,
  members,
  life: 0,
  known: Object.fromEntries(
    members.flatMap((id) => (id === self ? [] : [[id, { is: 'alive', life: 0, since: 0 } as const]])),
  ),
  round: [],
  target: null,
  rumours: [],
})

/** Those that it does not take for dead, itself left out. */
export const livingOf = ({ known }: Member): readonly NodeId[] =>
  Object.entries(known).flatMap(([id, { is }]) => (is === 'dead' ? [] : [id]))

// ---------------------------------------------------------------- what can be set, and what is told

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const paper = (section: string) => `Das, Gupta & Motivala 2002, SWIM, ${section}`

export const swim = protocolSpec({
  types: {} as { state: Member; messages: SwimMessage },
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
      source: paper('§4.2'),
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

export type Event = EventOf<typeof swim>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Member>
