import type { Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { ClientResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ProtocolConfigOf, HandlerResult, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ChordRing } from './identifier-ring.ts'

/** A lookup by its initiator (`asker`) of the successor of `point`: the first peer at or after that point on the ring. */
export interface ChordLookup {
  readonly point: number
  /** The lookup path: the peers visited so far, in order. */
  readonly way: readonly NodeId[]
  readonly asker: NodeId
  /** The lookup's purpose: a client request (its id) or a finger table entry to refresh (its index). */
  readonly of: string | number
}

/** A peer's response to a stabilization request: its predecessor and successors on the ring. */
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

export type ChordMessage =
  | ChordLookupResponse
  /** Forwards a lookup to the next peer. `isLast` is true if that peer owns the point being looked up. */
  | { readonly type: 'find'; readonly nth: number; readonly search: ChordLookup; readonly isLast: boolean }
  /** Acknowledges the `find` message with the same `nth`. */
  | { readonly type: 'got'; readonly nth: number }
  /** Reports that the sender belongs in entry `finger` of the receiver's finger table. */
  | { readonly type: 'found'; readonly finger: number }
  /** Requests the receiver's predecessor and offers the sender as a new one (`stabilize` and `notify`, §5.1). */
  | { readonly type: 'check'; readonly nth: number }
  | AboutMessage

interface PendingChordRpc {
  readonly rpcId: number
  readonly to: NodeId
  readonly deadline: Micros
  /** The lookup that this request forwards, or `null` for a stabilization request. */
  readonly lookup: ChordLookup | null
}

export interface ChordNodeState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly ring: ChordRing
  /** The safety rules in force when `successors` and `fingers` were initialized. */
  readonly rules: Readonly<Record<'fingers' | 'several-successors', boolean>>
  /** The next peers clockwise on the ring, nearest first. */
  readonly successors: readonly NodeId[]
  readonly predecessor: { readonly id: NodeId; readonly lastContactAt: Micros } | null
  /** §4.3: the finger table. Entry i is the first peer at least 2^i points clockwise. */
  readonly fingers: readonly NodeId[]
  readonly nextFinger: number
  readonly pending: readonly PendingChordRpc[]
  readonly nextRpcId: number
  /** Peers that missed a reply deadline and have not been heard from since. */
  readonly suspected: readonly { readonly id: NodeId; readonly since: Micros }[]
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
      label: 'Successor list length',
      help: 'With a shorter list, fewer adjacent peers need to fail at once to break the ring. A longer list costs more to maintain.',
    },
    stabiliseMs: {
      ...durationKnob,
      default: 500,
      label: 'Stabilization interval',
      help: 'Each peer checks its successor at this interval. A shorter interval sends more messages. With a longer interval, joins and failures take longer to detect.',
    },
    fingersMs: {
      ...durationKnob,
      default: 500,
      label: 'Finger refresh interval',
      help: 'Each peer refreshes one finger at this interval. A shorter interval sends more messages. With a longer interval, lookups take more hops after the ring changes.',
    },
    answerMs: {
      ...durationKnob,
      default: 200,
      label: 'Peer response timeout',
      help: 'With a shorter timeout, slow peers are mistaken for crashed ones. With a longer timeout, lookups wait longer for crashed peers.',
    },
    ring: {
      kind: 'text',
      default: '',
      example: '1 4 9 11 14 mod 16',
      isFixed: true,
      label: 'Custom IDs',
      help: 'One ID per peer in ascending order, and the size of the ring. A key that is a number is then its own ID. By default, the peers are evenly spaced on a ring of 64 IDs.',
    },
  },
  safety: {
    fingers: {
      title: 'Each peer keeps a finger table',
      why: 'A lookup passes from successor to successor and travels halfway around the ring on average.',
      source: `${paper}, §4.3`,
    },
    'several-successors': {
      title: 'Each peer keeps a list of several successors',
      why: 'If a peer’s only known successor crashes, the peer does not know which peer comes next on the ring.',
      source: `${paper}, §5.2`,
    },
  },
  sentences: {
    begins: '{client} asks {node} to look up {key}, which hashes to ID {point} on the ring.',
    has: '{node} is responsible for ID {point}, so the lookup ends with a hop count of {steps}.',
    passesOver: '{node} gets no response from {peer} within {waitedMs} ms and skips that peer.',
    isStuck: 'None of {node}’s successors responds, so the lookup for ID {point} fails.',
    turnsTo: '{node} sets its successor to {peer}.',
  },
})

export const countLookupHops = ({ way }: ChordLookup): number => way.length - 1

export type ChordConfig = ProtocolConfigOf<typeof chordSpec>
export type ChordInputEvent = ProtocolEventOf<typeof chordSpec>
export type ChordEventOf<Type extends ChordInputEvent['type']> = Extract<ChordInputEvent, { readonly type: Type }>
export type ChordHandlerResult = HandlerResult<ChordNodeState>
