import type { NodeBootInfo, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'
import { emptyCrdtState } from './types/crdt-state.ts'
import type { CrdtState } from './types/crdt-state.ts'

/** The id of a delta: the sender's incarnation (`life`) and the last sequence number included (`upTo`). */
interface DeltaId {
  readonly life: Micros
  readonly upTo: number
}

/** A gossip message with the sender's full state or, if `receipt` is set, a delta that must be acknowledged. */
export interface CrdtGossipMessage {
  readonly type: 'gossip'
  /** The sender's replica id. A changed id means that the sender has lost its disk. */
  readonly entry: string
  readonly state: CrdtState
  readonly receipt?: DeltaId
}

interface GossipAck {
  readonly type: 'gossipAck'
  readonly receipt: DeltaId
}

export type CrdtMessage = CrdtGossipMessage | GossipAck

export interface CrdtDisk {
  /** The replica id used in counter entries, dots and register writes. Empty until the first start. */
  readonly replicaId: string
  /** The number of dots (unique tags for adds) issued so far. */
  readonly dotCount: number
  readonly state: CrdtState
  /** The result of each client session's last update, used to deduplicate retries. Not replicated. */
  readonly sessions: Readonly<Record<string, SessionResult>>
}

interface SessionResult {
  readonly serial: number
  readonly outcome: 'ok' | 'failed'
}

export interface CrdtReplica {
  readonly self: NodeId
  /** All replicas, including this one. */
  readonly members: readonly NodeId[]
  readonly disk: CrdtDisk
  /** The boot time on the local clock, which identifies this incarnation. */
  readonly incarnation: Micros
  /** The changes that each peer has not acknowledged yet. */
  readonly deltaBuffers: Readonly<Record<NodeId, CrdtDeltaBuffer>>
  /** The replica id in each peer's latest gossip message. */
  readonly peerReplicaIds: Readonly<Record<NodeId, string>>
}

export interface CrdtDeltaBuffer {
  readonly delta: CrdtState
  /** A sequence number, incremented whenever a change is merged into `delta`. */
  readonly seq: number
  readonly isAcked: boolean
}

const NEW_DISK: CrdtDisk = { replicaId: '', dotCount: 0, state: emptyCrdtState, sessions: {} }

export function initCrdtReplica({ self, members, disk: saved }: NodeBootInfo<never>): CrdtReplica {
  const disk = (saved as CrdtDisk | undefined) ?? NEW_DISK
  return { self, members, disk, incarnation: 0, deltaBuffers: {}, peerReplicaIds: {} }
}

const cite = (section: string): string =>
  `Shapiro, Preguiça, Baquero & Zawirski 2011, A comprehensive study of CRDTs, ${section}`

export const crdtSpec = defineProtocolSpec({
  types: {} as { state: CrdtReplica; messages: CrdtMessage },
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
      source: cite('Specification 6'),
    },
    'larger-wins': {
      title: 'What arrives is compared, not added up',
      why: 'A replica that adds up what it hears counts a duplicated message twice.',
      source: cite('§2.3'),
    },
    'fresh-entry': {
      title: 'A replica that has lost its disk counts in a new entry',
      why: 'It starts again from zero in an entry where others hold more: what it counts is taken for old.',
      source: cite('Specification 6: an entry only grows'),
    },
    'repeat-until-confirmed': {
      title: 'News is told again until it is confirmed, and passed on',
      why: 'A replica that misses the one message may never hear of it, and nobody notices.',
      source: 'Demers et al. 1987, Epidemic Algorithms for Replicated Database Maintenance',
    },
    tombstones: {
      title: 'A removal is remembered',
      why: 'A replica that has not heard of the removal brings it back: having no element does not say that it was removed.',
      source: cite('Specification 15'),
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

export type Config = ProtocolConfigOf<typeof crdtSpec>
type Event = ProtocolEventOf<typeof crdtSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<CrdtReplica>
