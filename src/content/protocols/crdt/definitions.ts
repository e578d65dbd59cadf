import type { BootInfo, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import { nothing } from './types/state.ts'
import type { State } from './types/state.ts'

// ---------------------------------------------------------------- what replicas say

/** What is confirmed: the news up to some number, of one life of its sender. */
interface Receipt {
  readonly life: Micros
  readonly upTo: number
}

/** `state` is all that the sender knows, or with a receipt to be sent back what it has not been confirmed yet. */
export interface Gossip {
  readonly type: 'gossip'
  /** In whose name the sender counts: another one than before, and it has lost its disk. */
  readonly entry: string
  readonly state: State
  readonly receipt?: Receipt
}

interface GossipAck {
  readonly type: 'gossipAck'
  readonly receipt: Receipt
}

export type CrdtMessage = Gossip | GossipAck

// ---------------------------------------------------------------- what a replica knows

/** What survives a crash. */
export interface Disk {
  /** The name in which it counts, adds and writes; empty until it has one. */
  readonly entry: string
  /** How many adds it has named. */
  readonly dots: number
  readonly state: State
  /** What the last change of each client's session came to, so that a repeated request is recognised: here, and nowhere else. */
  readonly sessions: Readonly<Record<string, Answered>>
}

interface Answered {
  readonly serial: number
  readonly outcome: 'ok' | 'failed'
}

export interface Replica {
  readonly self: NodeId
  /** All replicas, this one too. */
  readonly members: readonly NodeId[]
  readonly disk: Disk
  /** When this life began, on its own clock. */
  readonly life: Micros
  /** What each other replica has yet to confirm. */
  readonly owed: Readonly<Record<NodeId, Owed>>
  /** In whose name each other replica last spoke. */
  readonly names: Readonly<Record<NodeId, string>>
}

export interface Owed {
  readonly news: State
  /** Counts what was added to it. */
  readonly upTo: number
  /** Nothing is left to be confirmed. */
  readonly confirmed: boolean
}

const NEW_DISK: Disk = { entry: '', dots: 0, state: nothing, sessions: {} }

export function boot({ self, members, disk: left }: BootInfo<never>): Replica {
  const disk = (left as Disk | undefined) ?? NEW_DISK
  return { self, members, disk, life: 0, owed: {}, names: {} }
}

export const othersOf = ({ self, members }: Replica): readonly NodeId[] => members.filter((member) => member !== self)

// ---------------------------------------------------------------- what can be set, and what is told

const study = (place: string): string =>
  `Shapiro, Preguiça, Baquero & Zawirski 2011, A comprehensive study of CRDTs, ${place}`

export const crdt = protocolSpec({
  types: {} as { state: Replica; messages: CrdtMessage },
  timers: ['gossip'],
  settings: {
    gossip: {
      kind: 'choice',
      default: 'delta',
      choices: ['state', 'delta'],
      label: 'Replicas tell each other (state) all that they know, (delta) what the other has not confirmed',
      costs: 'state: every message carries all that is known. delta: each replica remembers what the others lack.',
    },
    gossipMs: {
      kind: 'number',
      default: 100,
      min: 1,
      max: 60_000,
      unit: 'ms',
      label: 'A replica gossips with others every',
      costs: 'Shorter: more messages. Longer: replicas differ for longer.',
    },
    fanout: {
      kind: 'number',
      default: 2,
      min: 1,
      max: 64,
      step: 1,
      label: 'Fan-out: others that a replica gossips with at a time',
      costs: 'More: more messages. Fewer: news takes more rounds to reach everybody.',
    },
    register: {
      kind: 'choice',
      default: 'last-writer',
      choices: ['last-writer', 'multi-value'],
      label: 'Of two concurrent writes a register keeps (last-writer) the later, (multi-value) both',
      costs: 'last-writer: an acknowledged write disappears. multi-value: the reader has to merge several values.',
    },
    limit: {
      kind: 'choice',
      default: 'none',
      choices: ['none', 'local', 'share'],
      label:
        'A replica takes from a counter (none) whatever is asked, (local) what it sees in it, (share) what was counted here',
      costs:
        'local: two replicas that cannot hear each other can give away the same. share: one may refuse although others have plenty.',
    },
    tombstoneMs: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 3_600_000,
      unit: 'ms',
      label: 'A removal is remembered for (0: for ever)',
      costs: 'Longer: tombstones pile up. Shorter: a replica that was away for longer brings back what was removed.',
    },
  },
  safety: {
    'own-entry': {
      title: 'Each replica counts in an entry of its own',
      why: 'Replicas that share one number must choose between two when they merge: what only the smaller one counted is gone.',
      source: study('Specification 6'),
    },
    'larger-wins': {
      title: 'What arrives is compared, not added up',
      why: 'A replica that adds up what it hears counts a duplicated message twice.',
      source: study('§2.3'),
    },
    'fresh-entry': {
      title: 'A replica that has lost its disk counts in a new entry',
      why: 'It starts again from zero in an entry where others hold more: what it counts is taken for old.',
      source: study('Specification 6: an entry only grows'),
    },
    'repeat-until-confirmed': {
      title: 'News is told again until it is confirmed, and passed on',
      why: 'A replica that misses the one message may never hear of it, and nobody notices.',
      source: 'Demers et al. 1987, Epidemic Algorithms for Replicated Database Maintenance',
    },
    tombstones: {
      title: 'A removal is remembered',
      why: 'A replica that has not heard of the removal brings it back: having no element does not say that it was removed.',
      source: study('Specification 15'),
    },
  },
  sentences: {
    merged: '{from} knows what {node} does not, so {node} merges it: {before} becomes {after}.',
    overruled:
      '{node} and {from} have counted {key} in one and the same number, {own} and {theirs}: only one of the two can stay, and what was counted towards the other is forgotten.',
    refusedLimit: '{client} asks for {asked} of {key}, but {node} may give {has} at the most, so it refuses.',
    cannotRemove: '{node} knows of no {element} in {key}, so there is nothing that {client} could remove.',
    newEntry:
      '{node} starts with an empty disk, so it counts in a new entry, {entry}: if it was here before, others may hold more of its old one than it knows.',
    tellsAll: '{from} has lost its disk and counts as {entry} now, so {node} will tell it everything.',
    collected: '{node} forgets the removals that are older than {keptMs} ms: {count}.',
  },
})

export type Config = ConfigOf<typeof crdt>
type Event = EventOf<typeof crdt>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Replica>
