import type { BootInfo, Micros, NodeId, Value } from '../../../core/engine/protocol.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'

// ---------------------------------------------------------------- what nodes say

/** An update, at its place in the history. */
export interface Update {
  readonly index: number
  readonly id: string
  readonly key: string
  readonly value: Value
  readonly client: NodeId
}

/** The chain as the master has it: head first, tail last. */
export interface Lineup {
  readonly epoch: number
  readonly chain: readonly NodeId[]
  /** So many, from the head on, are known to have all that was ever acknowledged. Whoever follows them has just joined. */
  readonly full: number
}

/** From a server to its successor. */
interface Append {
  readonly type: 'append'
  readonly epoch: number
  /** The index of the update sent before these; 0: whatever came before, the successor has. */
  readonly after: number
  readonly updates: readonly Update[]
  /** The tail has stored everything up to here. */
  readonly stored: number
}

/** From a server to its predecessor: the tail has stored everything up to `index`. The paper's `ack(r)`. */
interface Stored {
  readonly type: 'stored'
  readonly epoch: number
  readonly index: number
}

/** From a server to the master: a sign of life, which also asks for the lease of the tail from `askedAt` on, on the server's own clock. */
interface Beat {
  readonly type: 'beat'
  readonly askedAt: Micros
  readonly epoch: number
  readonly isCurrent: boolean
}

/** The master's answer, and its word to all when the chain changes. */
interface LineupMessage extends Lineup {
  readonly type: 'lineup'
  readonly askedAt: Micros
  readonly isLeased: boolean
}

export type ChainMessage = Append | Stored | Beat | LineupMessage

// ---------------------------------------------------------------- what a node knows

interface Disk {
  readonly lineup: Lineup
  /** Hist, §3.1: all updates that it has processed, in order. */
  readonly hist: readonly Update[]
  /** The tail has stored everything up to this index. */
  readonly stored: number
  /** It has all that was ever acknowledged: not so in whoever joins, until its predecessor has told it. */
  readonly isCurrent: boolean
  /** The master's: the last that it lent the place of the tail to. */
  readonly holder: NodeId | null
}

export interface Node {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: Disk
  /** Sent, §3.1: what it has forwarded, but the tail may not have processed. */
  readonly sent: readonly Update[]
  /** The tail may answer before this, on its own clock. */
  readonly leaseUntil: Micros
  /** How many queries it has answered. */
  readonly queries: number
  /** The master's: when it last heard each server, and when it last granted the lease. */
  readonly heardAt: Readonly<Record<NodeId, Micros>>
  readonly grantedAt: Micros
}

/** The first node is the master; the others stand in a row as they are listed. */
export function boot({ self, members, disk }: BootInfo<never>): Node {
  const chain = members.slice(1)
  const lineup = { epoch: 1, chain, full: chain.length }
  return {
    self,
    members,
    disk: (disk as Disk | undefined) ?? { lineup, hist: [], stored: 0, isCurrent: true, holder: null },
    sent: [],
    leaseUntil: 0,
    queries: 0,
    heardAt: {},
    grantedAt: 0,
  }
}

// ---------------------------------------------------------------- what can be set, and what is told

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const paper = 'van Renesse & Schneider 2004, Chain Replication'

export const chainReplication = protocolSpec({
  types: {} as { state: Node; messages: ChainMessage },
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

export type Config = ConfigOf<typeof chainReplication>
export type Event = EventOf<typeof chainReplication>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Node>
