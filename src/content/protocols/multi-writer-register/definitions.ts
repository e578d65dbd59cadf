import type { NodeBootInfo, Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { ClientRequestMessage, ClientResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'
import type { CausalHistory } from './causal-history.ts'
import type { WriteTimestamp } from './timestamps.ts'
import type { RegisterVersion } from './versions.ts'

export interface RegisterDisk {
  /** The versions of each key: one, or with version vectors all concurrent siblings. */
  readonly store: Readonly<Record<string, readonly RegisterVersion[]>>
  /** The highest timestamp that this server has assigned or, with logical clocks, received. */
  readonly lastTimestamp: WriteTimestamp | null
  /** Sequencer only: the last sequence number issued. */
  readonly sequence: number
}

export interface RegisterServerState {
  readonly self: NodeId
  /** All servers, including this one. The first is the sequencer, if one is used. */
  readonly members: readonly NodeId[]
  readonly disk: RegisterDisk
  /** Writes that await timestamp responses from other servers. At most one per client. */
  readonly pendingWrites: readonly WriteAwaitingTimestamps[]
  /** Applied writes whose response is delayed by commit wait, earliest deadline first. */
  readonly commitWaits: readonly CommitWait[]
}

export interface CommitWait {
  readonly client: NodeId
  readonly requestId: string
  readonly context: CausalContext | undefined
  readonly until: Micros
}

export interface WriteAwaitingTimestamps {
  readonly client: NodeId
  readonly request: RegisterOpRequest
  /** The servers that have not responded yet. */
  readonly awaiting: readonly NodeId[]
  /** The highest timestamp in the responses so far, or the sequencer's number. */
  readonly maxTimestamp: WriteTimestamp | null
}

const NEW_DISK: RegisterDisk = { store: {}, lastTimestamp: null, sequence: 0 }

export function initRegisterServer({ self, members, disk: saved }: NodeBootInfo<never>): RegisterServerState {
  const disk = (saved as RegisterDisk | undefined) ?? NEW_DISK
  return { self, members, disk, pendingWrites: [], commitWaits: [] }
}

export const DEFAULT_REGISTER_KEY = 'x'

/** A client request with a random tie-breaker (`lot`), a client timestamp or a causal context (`seen`). */
export interface RegisterOpRequest extends ClientRequestMessage {
  readonly lot?: number
  readonly stamp?: WriteTimestamp
  readonly seen?: CausalContext
}
/** A client's knowledge of a key: the highest timestamp and the set of writes that it has seen. */
export interface CausalContext {
  readonly stamp: WriteTimestamp | null
  readonly history: CausalHistory
}
/** A response with the causal context of the versions that were read or written. */
export interface RegisterOpResponse extends ClientResponseMessage {
  readonly seen?: CausalContext
}

/** A new write, sent to the other servers. */
interface Replicate {
  readonly type: 'replicate'
  readonly key: string
  readonly version: RegisterVersion
}

/** A periodic anti-entropy message. `held` lists all versions that the sender stores. */
interface Sync {
  readonly type: 'sync'
  readonly held: readonly { readonly key: string; readonly version: RegisterVersion }[]
}

/** A request sent before a write, for a clock skew check, the key's highest timestamp or a sequence number. */
interface TimestampRequest {
  readonly type: 'ask'
  /** The id of the write operation. */
  readonly id: string
  readonly key: string
  /** The proposed timestamp, or `null` if clock skew is not checked. */
  readonly stamp: WriteTimestamp | null
}
interface TimestampResponse {
  readonly type: 'tell'
  readonly id: string
  readonly answer: 'fine' | 'tooFarAhead'
  readonly stamp: WriteTimestamp | null
}

export type MultiWriterMessage =
  | RegisterOpRequest
  | RegisterOpResponse
  | Replicate
  | Sync
  | TimestampRequest
  | TimestampResponse

export const multiWriterRegisterSpec = defineProtocolSpec({
  types: {} as { state: RegisterServerState; messages: MultiWriterMessage },
  timers: ['sync', 'stamp'],
  settings: {
    order: {
      kind: 'choice',
      default: 'server clock',
      choices: ['server clock', 'client clock', 'client counter', 'lamport', 'hybrid', 'sequencer', 'version vector'],
      label:
        'The newer of two writes is told by (server clock) a server’s clock, (client clock) a client’s clock, (client counter) a client’s count, (lamport) (hybrid) clocks of that kind, (sequencer) the number that the first server gives, (version vector) what each knew of the other: there may be none',
      costs:
        'Clocks can be wrong. Counters of clients know nothing of each other. Lamport’s and hybrid clocks know only what they were told. A sequencer is a round trip away, and may be down. Vectors grow, and leave the choice to the reader.',
    },
    ties: {
      kind: 'choice',
      default: 'value',
      choices: ['keep', 'take', 'value', 'lot'],
      label:
        'Of two writes with equal stamps a server has (keep) the one that it had first, (take) the one that it got last, (value) the one that sorts last as text, (lot) the one that drew the higher lot',
      costs: 'keep and take: servers can differ for ever. value and lot: they agree on an arbitrary one.',
    },
    after: {
      kind: 'choice',
      default: 'nothing',
      choices: ['nothing', 'client', 'servers'],
      label:
        'A write comes after (nothing) but what its own server knows, what its (client) has seen, what all (servers) have: they are asked first',
      costs: 'client: it must remember, and send it along. servers: a round trip more, and all must answer.',
    },
    maxAheadMs: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 60_000,
      unit: 'ms',
      label: 'A write is refused if its stamp is further ahead of another server’s clock than (0: never)',
      costs: 'A round trip more, and a server whose clock is fast takes no writes.',
    },
    waitOutMs: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 60_000,
      unit: 'ms',
      label: 'A server says OK only once a write’s stamp is in the past by',
      costs: 'Every write takes that much longer. Less than twice the error of the clocks is not enough.',
    },
    syncEveryMs: {
      kind: 'number',
      default: 200,
      min: 1,
      max: 60_000,
      unit: 'ms',
      label: 'A server sends all that it holds to the others every',
      costs: 'Shorter: more messages. Longer: what was lost on the way is made up for later.',
    },
  },
  safety: {
    'newest-wins': {
      title: 'What arrives replaces only what is older',
      why: 'Messages overtake each other: an old write that arrives late takes the place of a new one.',
      source: 'Johnson & Thomas 1975, The Maintenance of Duplicate Databases, RFC 677',
    },
    'stamps-rise': {
      title: 'Stamps from one source only go up',
      why: 'A clock that is set back, or a client that forgets its count, can stamp the next write below the one before.',
      source: 'Kulkarni et al. 2014, Logical Physical Clocks, §3.2',
    },
    'learn-from-messages': {
      title: 'A stamp that arrives moves the logical clock past it',
      why: 'A server can stamp its next write lower than what it already holds, and the write is lost at once.',
      source: 'Lamport 1978, Time, Clocks, and the Ordering of Events, IR2',
    },
    dots: {
      title: 'A version says which write it is, apart from those that it has seen',
      why: 'Of two clients who write through one server, unaware of each other, the second seems to have seen the first.',
      source: 'Preguiça et al. 2010, Dotted Version Vectors, §3',
    },
  },
  sentences: {
    // Notes about client writes
    stamps: '{client} writes {what} through {node}; the write is stamped {stamp}.',
    saysOkAndDrops:
      '{node} holds {held}, stamped {heldStamp}, and the new write is stamped {stamp}: it says OK to {client}, and drops {what}.',
    waitsOut:
      '{node} has the write of {client}, and waits {waitMs} ms before it says OK: then its stamp is past on other clocks too.',
    recognised: '{node} already holds the write of this request of {client}, so it does not stamp it again.',
    asksFirst: '{client} writes {what} through {node}, which asks {others} before it stamps the write.',
    numbers: '{from} asks for the next number, so {node} gives it {stamp}.',
    objects:
      'The stamp {stamp} is {aheadMs} ms ahead of the clock of {node}, so it objects to the write that {from} asks about.',
    refuses: '{by} objects to the stamp, so {node} refuses the write of {client}: nothing has changed.',

    // Notes about replicated writes
    replaces: '{what} is stamped {stamp}, above {heldStamp}, so {node} replaces {held}.',
    drops: '{what} is stamped {stamp}, below {heldStamp}, so {node} keeps {held}.',
    tieKeeps: '{what} and {held} are both stamped {stamp}, and {node} keeps what it has: {held}.',
    tieTakes: '{what} and {held} are both stamped {stamp}, and {node} takes what came last: {what}.',
    tieByValueWon:
      '{what} and {held} are both stamped {stamp}; the value that sorts last as text wins, so {node} takes {what}.',
    tieByValueLost:
      '{what} and {held} are both stamped {stamp}; the value that sorts last as text wins, so {node} keeps {held}.',
    tieByLotWon: '{what} and {held} are both stamped {stamp}; the lot falls on {what}, so {node} takes that.',
    tieByLotLost: '{what} and {held} are both stamped {stamp}; the lot falls on {held}, so {node} keeps that.',
    takesLast: '{what} comes after {held}, so {node} replaces that without a look at the stamps.',
    supersedes: 'The writer of {what} {stamp} had seen {gone}, so {node} replaces that.',
    seemsNewer: 'By its vector {what} {stamp} comes after {gone}, so {node} replaces that.',
    seemsOlder: 'By its vector {what} {stamp} comes before {held} {heldStamp}, so {node} has no need of it.',
    superseded: 'The writer of {held} {heldStamp} had seen {what} {stamp}, so {node} has no need of that.',
    keepsBoth:
      'Neither of {stamp} and {heldStamp} contains the other, so nobody can say which is newer: {node} keeps {what} and {held}.',

    // Notes shown on clients
    clientTurnedAway: '{server} did not take the {op} of {node}, so it was not done: it failed.',
  },
})

export type Config = ProtocolConfigOf<typeof multiWriterRegisterSpec>
type Event = ProtocolEventOf<typeof multiWriterRegisterSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<RegisterServerState>

/** Returns true if peers must check a write's timestamp against their own clocks before it is accepted. */
export const isClockSkewCheckEnabled = ({ order, maxAheadMs }: Config): boolean =>
  maxAheadMs > 0 && (order === 'server clock' || order === 'client clock' || order === 'hybrid')

/** Returns true if servers assign timestamps from their own clock or counter. */
export const usesServerTimestamps = ({ order }: Config): boolean =>
  order === 'server clock' || order === 'lamport' || order === 'hybrid'

/** Returns true for Lamport and hybrid logical clocks, which advance on every received timestamp. */
export const usesLogicalClock = ({ order }: Config): boolean => order === 'lamport' || order === 'hybrid'
