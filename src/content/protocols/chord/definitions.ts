import type { Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { ClientResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'

/** A lookup of the successor of `point`: the first peer at or after that point on the ring. */
export interface ChordLookup {
  readonly point: number
  /** The peers that the lookup has visited, in order. */
  readonly way: readonly NodeId[]
  readonly asker: NodeId
  /** The id of the client's request (a string), or the index of the finger being refreshed (a number). */
  readonly of: string | number
}

interface FindMessage {
  readonly type: 'find'
  readonly nth: number
  readonly search: ChordLookup
  /** True if the sender knows that the receiver is the successor of the point. */
  readonly isLast: boolean
}

/** Acknowledges the `find` message with the same `nth`. */
interface GotMessage {
  readonly type: 'got'
  readonly nth: number
}

interface FoundMessage {
  readonly type: 'found'
  readonly finger: number
}

/** `stabilize` and `notify` (§5.1) in one message: requests the predecessor and offers the sender as a new one. */
interface CheckMessage {
  readonly type: 'check'
  readonly nth: number
}

/** The response to a `check` message: the sender's predecessor and successor list. */
interface AboutMessage {
  readonly type: 'about'
  readonly nth: number
  readonly predecessor: NodeId | null
  /** The time since the sender's last contact with its predecessor. */
  readonly heardUs: Micros
  readonly successors: readonly NodeId[]
}

/** The response to a client's lookup. `way` ends at the key's owner, or where the lookup failed. */
export interface ChordLookupResponse extends ClientResponseMessage {
  readonly way: readonly NodeId[]
}

export type ChordMessage = ChordLookupResponse | FindMessage | GotMessage | FoundMessage | CheckMessage | AboutMessage

export interface PendingChordRpc {
  readonly rpcId: number
  readonly to: NodeId
  readonly deadline: Micros
  /** The forwarded lookup, or `null` for a stabilization `check`. */
  readonly lookup: ChordLookup | null
}

interface Predecessor {
  readonly id: NodeId
  readonly lastContactAt: Micros
}

interface SuspectedPeer {
  readonly id: NodeId
  readonly since: Micros
}

export interface ChordNodeState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  /** The safety rules in force when `successors` and `fingers` were initialized. */
  readonly rules: Readonly<Record<'fingers' | 'several-successors', boolean>>
  /** The successor list, nearest first. */
  readonly successors: readonly NodeId[]
  readonly predecessor: Predecessor | null
  /** §4.3: the finger table. Entry i is the first peer at least 2^i points clockwise. */
  readonly fingers: readonly NodeId[]
  readonly nextFinger: number
  readonly pending: readonly PendingChordRpc[]
  readonly nextRpcId: number
  /** Peers that missed a reply deadline and have not been heard from since. */
  readonly suspected: readonly SuspectedPeer[]
  /** The last client lookup that ended at this peer. */
  readonly lastLookup: ChordLookup | null
}

const paper = 'Stoica, Morris, Karger, Kaashoek & Balakrishnan 2001, Chord'
const durationKnob = { kind: 'number', min: 10, max: 3_600_000, unit: 'ms' } as const

export const chordSpec = defineProtocolSpec({
  types: {} as { state: ChordNodeState; messages: ChordMessage },
  timers: ['stabilise', 'fingers', 'answer'],
  settings: {
    successors: {
      kind: 'number',
      default: 3,
      min: 2,
      max: 16,
      step: 1,
      label: 'Successors that a peer knows',
      costs: 'Fewer: fewer neighbours that die together break the circle. More: more to keep up to date.',
    },
    stabiliseMs: {
      ...durationKnob,
      default: 500,
      label: 'A peer checks its successor every',
      costs: 'Shorter: more messages. Longer: a peer that comes or goes is noticed later.',
    },
    fingersMs: {
      ...durationKnob,
      default: 500,
      label: 'A peer refreshes one of its fingers every',
      costs: 'Shorter: more messages. Longer: after a change, searches take more steps.',
    },
    answerMs: {
      ...durationKnob,
      default: 200,
      label: 'A peer is passed over if it has not answered within',
      costs: 'Shorter: slow peers are taken for dead. Longer: a search waits longer for dead ones.',
    },
  },
  safety: {
    fingers: {
      title: 'A peer also knows some that are far away: half the circle on, a quarter, an eighth …',
      why: 'A search goes from neighbour to neighbour, half the way round on average.',
      source: `${paper}, §4.3`,
    },
    'several-successors': {
      title: 'A peer knows several of its successors',
      why: 'When its only successor dies, a peer cannot tell who comes next.',
      source: `${paper}, §5.2`,
    },
  },
  sentences: {
    begins: '{client} asks {node} who has {key}. That is point {point} on the circle.',
    has: 'Point {point} is in the part of {node}, so the search ends here, after {steps} steps.',
    passesOver: '{peer} has not answered {node} within {waitedMs} ms, so {node} passes it over.',
    isStuck: 'None of the successors of {node} answers, so the search for point {point} ends without a result.',
    turnsTo: '{node} now takes {peer} for its successor.',
  },
})

export const countLookupHops = ({ way }: ChordLookup): number => way.length - 1

export type Config = ProtocolConfigOf<typeof chordSpec>
export type Event = ProtocolEventOf<typeof chordSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<ChordNodeState>
