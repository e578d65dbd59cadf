import type { NodeBootInfo, NodeId, Value } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'

/** A proposal number and its value. Proposers draw from disjoint sets of numbers. */
export interface PaxosProposal {
  readonly n: number
  readonly value: Value
}

/** Phase 1a: asks an acceptor to promise to accept no proposal numbered below `n`. */
interface Prepare {
  readonly type: 'prepare'
  readonly n: number
}

/** Phase 1b: a promise to accept nothing below `n`, with the highest-numbered proposal accepted so far. */
interface PromiseMessage {
  readonly type: 'promise'
  readonly n: number
  readonly accepted: PaxosProposal | null
}

/** Phase 2a: asks an acceptor to accept a proposal. */
interface Accept {
  readonly type: 'accept'
  readonly proposal: PaxosProposal
}

interface Accepted {
  readonly type: 'accepted'
  readonly n: number
}

/** Rejects proposal `n` because the acceptor has promised a higher number (§2.4). */
interface Nack {
  readonly type: 'refuse'
  readonly n: number
  readonly promised: number
}

/** Sent by the distinguished learner to announce the chosen value (§2.3). */
interface Chosen {
  readonly type: 'chosen'
  readonly value: Value
}

export type PaxosMessage = Prepare | PromiseMessage | Accept | Accepted | Nack | Chosen

/** The acceptor state that must survive a crash (§2.5). */
interface AcceptorDisk {
  /** The highest proposal number promised, or 0 if there is none. */
  readonly promised: number
  readonly accepted: PaxosProposal | null
}

/** A client that requested a value and is waiting for one to be chosen. */
export interface ClientAwaitingConsensus {
  readonly client: NodeId
  readonly id: string
}

/** The state of a Paxos server, which acts as proposer, acceptor and learner. */
export interface PaxosServer {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: AcceptorDisk

  // Proposer state
  readonly waitingClients: readonly ClientAwaitingConsensus[]
  /** The value to propose if no acceptor reports an accepted proposal. */
  readonly preferredValue: Value
  /** The highest proposal number seen in any message. */
  readonly highestSeen: number
  /** The current proposal. Its value is final only in phase 2. */
  readonly proposal: PaxosProposal | null
  readonly promises: readonly { readonly from: NodeId; readonly accepted: PaxosProposal | null }[]
  readonly acceptedBy: readonly NodeId[]

  // Learner state
  readonly chosen: { readonly value: Value } | null
}

export function initPaxosServer({ self, members, disk }: Pick<NodeBootInfo, 'self' | 'members' | 'disk'>): PaxosServer {
  const stored = (disk as AcceptorDisk | undefined) ?? { promised: 0, accepted: null }
  return {
    self,
    members,
    disk: stored,
    waitingClients: [],
    preferredValue: null,
    highestSeen: stored.promised,
    proposal: null,
    promises: [],
    acceptedBy: [],
    chosen: null,
  }
}

const paper = (section: string) => `Lamport 2001, Paxos Made Simple, ${section}`

export const paxosSpec = defineProtocolSpec({
  types: {} as { state: PaxosServer; messages: PaxosMessage },
  timers: ['retry'],
  settings: {
    retryMs: {
      kind: 'range',
      default: [100, 200],
      min: 1,
      max: 60_000,
      unit: 'ms',
      label: 'A proposer that hears of no decision tries again, with a higher number, after',
      costs: 'Shorter than two round trips: two proposers can outbid each other for ever. Longer: clients wait longer.',
    },
  },
  safety: {
    'adopt-accepted': {
      title: 'Propose what has been accepted before, if anything has',
      why: 'Some value may be chosen already, and a proposer that ignores it can have another one chosen too.',
      source: paper('§2.2, phase 2 (a)'),
    },
    'keep-promises': {
      title: 'Accept nothing below the number that was promised',
      why: 'An older proposal can be accepted after a newer proposer asked, and both values get chosen.',
      source: paper('§2.2, phase 2 (b)'),
    },
    'ask-a-majority': {
      title: 'Go on only with the answers of a majority',
      why: 'Two groups that have nobody in common can each choose a value.',
      source: paper('§2.1'),
    },
    'promise-is-durable': {
      title: 'Promises and accepted proposals are on disk before the answer leaves',
      why: 'An acceptor that crashes forgets what it has promised, and can accept what it must not.',
      source: paper('§2.5'),
    },
  },
  sentences: {
    prepares: '{node} wants {wish}, so it asks all acceptors for a promise, with number {n}.',
    triesAgain: 'Time is up and {node} has heard of no decision, so it asks again, with number {n}.',
    promises: '{from} asks with number {n}, so {node} promises to accept nothing lower.',
    promisesAndTells:
      '{from} asks with number {n}, so {node} promises to accept nothing lower, and says that it has already accepted {value}.',
    refuses: '{node} has promised to accept nothing below {promised}, so it refuses number {n} of {from}.',
    breaksPromise:
      '{node} had promised to accept nothing below {promised}, and accepts {value} with number {n} all the same.',
    proposes: 'Nobody who promised number {n} had accepted anything, so {node} proposes {value}.',
    adopts:
      '{node} wanted {wish}. But {value} was accepted before and may be chosen, so it proposes {value} with number {n}.',
    ignoresAccepted: '{value} was accepted before, and {node} proposes {wish} all the same.',
    accepts: '{from} proposes {value} with number {n}, so {node} accepts it.',
    chosen: '{count} of {members} have accepted number {n}, so {value} is chosen.',
    learns: '{from} tells {node} that {value} is chosen.',
  },
})

export type Config = ProtocolConfigOf<typeof paxosSpec>
export type Event = ProtocolEventOf<typeof paxosSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<PaxosServer>
