import type { NodeBootInfo, Micros, NodeId, Value } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'

/** A client's write. `index` is its sequence number, assigned by the head. */
export interface SequencedChainWrite {
  readonly index: number
  readonly id: string
  readonly key: string
  readonly value: Value
  readonly client: NodeId
}

export const formatUpdate = ({ key, value }: SequencedChainWrite): string => `${key} = ${String(value)}`

/** The chain configuration that the master maintains. `chain` lists the head first and the tail last. */
export interface ChainMembership {
  readonly epoch: number
  readonly chain: readonly NodeId[]
  /** Number of servers, from the head, known to have every acknowledged update. The rest are still joining. */
  readonly full: number
}

/** Updates that a server forwards to its successor. */
interface Append {
  readonly type: 'append'
  readonly epoch: number
  /** The index of the update that precedes `updates`, or 0 if the successor has all earlier updates. */
  readonly after: number
  readonly updates: readonly SequencedChainWrite[]
  /** The highest index that the tail has acknowledged. */
  readonly stored: number
}

/** The paper's `ack(r)`, sent to the predecessor: the tail has stored every update up to `index`. */
interface Ack {
  readonly type: 'stored'
  readonly epoch: number
  readonly index: number
}

/** A heartbeat to the master. Also requests the tail's lease, starting at `askedAt` on the sender's clock. */
interface Heartbeat {
  readonly type: 'beat'
  readonly askedAt: Micros
  readonly epoch: number
  readonly isCurrent: boolean
}

/** The master's response to a heartbeat. Also sent to every server in the chain when the chain changes. */
interface MembershipMessage extends ChainMembership {
  readonly type: 'lineup'
  readonly askedAt: Micros
  readonly isLeased: boolean
}

export type ChainMessage = Append | Ack | Heartbeat | MembershipMessage

interface Disk {
  readonly membership: ChainMembership
  /** Hist (§3.1): all updates that this server has processed, in order. */
  readonly hist: readonly SequencedChainWrite[]
  /** The highest index that the tail has acknowledged. */
  readonly ackedIndex: number
  /** Whether the server has every acknowledged update. False while a joining server awaits the state transfer. */
  readonly isCurrent: boolean
  /** Master only: the last server that was granted the tail's lease. */
  readonly leaseHolder: NodeId | null
}

export interface ChainNodeState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: Disk
  /** Sent (§3.1): updates forwarded to the successor that the tail may not have processed yet. */
  readonly sent: readonly SequencedChainWrite[]
  /** Expiry time of the tail's lease, on this server's clock. */
  readonly leaseUntil: Micros
  /** The number of queries served, which lets the invariants detect a step that served one. */
  readonly queryCount: number
  /** Master only: the time of each server's last heartbeat. */
  readonly lastSeenAt: Readonly<Record<NodeId, Micros>>
  /** Master only: the time at which it last granted or renewed the tail's lease. */
  readonly grantedAt: Micros
}

/** Returns a node's initial state. The first member is the master; the others form the chain in order. */
export function initChainNode({ self, members, disk }: NodeBootInfo<never>): ChainNodeState {
  const chain = members.slice(1)
  const membership = { epoch: 1, chain, full: chain.length }
  return {
    self,
    members,
    disk: (disk as Disk | undefined) ?? { membership, hist: [], ackedIndex: 0, isCurrent: true, leaseHolder: null },
    sent: [],
    leaseUntil: 0,
    queryCount: 0,
    lastSeenAt: {},
    grantedAt: 0,
  }
}

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const paper = 'van Renesse & Schneider 2004, Chain Replication'

export const chainReplicationSpec = defineProtocolSpec({
  types: {} as { state: ChainNodeState; messages: ChainMessage },
  timers: ['beat', 'silence', 'resend'],
  settings: {
    repairedBy: {
      kind: 'choice',
      default: 'neighbour',
      choices: ['neighbour', 'client'],
      label:
        'What was lost on the way is sent again by (neighbour) the neighbour, (client) the client that misses its answer',
      costs:
        'neighbour: each server keeps track of what it passed on. client: updates wait behind a gap until a client asks again.',
    },
    resendMs: {
      ...duration,
      default: 400,
      label: 'A neighbour sends again what has not been confirmed for',
      costs: 'Shorter: much is sent twice. Longer: a lost message holds up all that follow.',
    },
    beatMs: {
      ...duration,
      default: 200,
      label: 'A server sends the master a heartbeat every',
      costs: 'Shorter: more messages. Longer: a death is noticed later.',
    },
    timeoutMs: {
      ...duration,
      default: 600,
      label: 'The master takes a server out of the chain after a silence of',
      costs: 'Shorter: slow servers are taken for dead. Longer: writes wait longer for a dead one.',
    },
    leaseMs: {
      ...duration,
      default: 1000,
      label: 'Without hearing from the master, the tail may answer for',
      costs: 'Longer: when the tail dies, the next one waits longer. Shorter: a hiccup silences a good tail.',
    },
    clockMarginPct: {
      kind: 'number',
      default: 25,
      min: 0,
      max: 100,
      unit: '%',
      label: 'In case clocks differ in speed, the master waits out a lease longer by',
      costs: 'More: a new tail waits longer.',
    },
  },
  safety: {
    'resend-after-repair': {
      title: 'A server with a new successor sends it again what the tail has not confirmed',
      why: 'What a server held when it died never reaches those behind it, while later updates do.',
      source: `${paper}, §3.1, Failure of Other Servers`,
    },
    'tail-has-lease': {
      title: 'The tail answers only while it holds a lease',
      why: 'A tail that was replaced because it was cut off goes on answering, with old values.',
      source: 'Gray & Cheriton 1989, Leases: An Efficient Fault-Tolerant Mechanism',
    },
  },
  sentences: {
    removes: '{node} has heard nothing from {peer} for {silentMs} ms, so it takes {peer} out of the chain.',
    admits: '{peer} asks to join, so {node} puts it at the end of the chain.',
    leaves: '{node} is not in the chain now, so it throws away what it has and asks to join.',
    sendsAgain:
      '{successor} now comes after {node}, so {node} sends it again what the tail has not confirmed: {updates}.',
    sendsNothing:
      '{successor} now comes after {node}, and {node} does not send it what the tail has not confirmed, whether {successor} has it or not: {updates}.',
    copies: '{successor} joins after {node}, so {node} sends it all that it has.',
    leaseOver: '{node} has no lease, so it does not answer {client}.',
    joinsStill: '{node} has not been told everything yet, so it does not answer {client}.',
  },
})

export type Config = ProtocolConfigOf<typeof chainReplicationSpec>
export type Event = ProtocolEventOf<typeof chainReplicationSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<ChainNodeState>
