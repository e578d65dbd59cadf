import type { BootInfo, NodeId, Value } from '../../../core/engine/protocol.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'

// ---------------------------------------------------------------- what servers say

/** A value with its number. Numbers are never used twice: each proposer has its own. */
export interface Proposal {
  readonly n: number
  readonly value: Value
}

/** Phase 1 (a) */
interface Prepare {
  readonly type: 'prepare'
  readonly n: number
}

/** Phase 1 (b): it accepts nothing below `n` any more; `accepted` is the highest-numbered proposal that it has accepted. */
interface Promised {
  readonly type: 'promise'
  readonly n: number
  readonly accepted: Proposal | null
}

/** Phase 2 (a) */
interface Accept {
  readonly type: 'accept'
  readonly proposal: Proposal
}

interface Accepted {
  readonly type: 'accepted'
  readonly n: number
}

/** It has promised more to somebody else (§2.4). */
interface Refuse {
  readonly type: 'refuse'
  readonly n: number
  readonly promised: number
}

/** §2.3: a distinguished learner tells the others. */
interface Chosen {
  readonly type: 'chosen'
  readonly value: Value
}

export type PaxosMessage = Prepare | Promised | Accept | Accepted | Refuse | Chosen

// ---------------------------------------------------------------- what a server knows

/** What an acceptor must not forget (§2.5). */
interface Disk {
  /** The highest number that it has promised to heed; 0: none. */
  readonly promised: number
  readonly accepted: Proposal | null
}

/** Whoever has asked for a value waits for the one that is chosen. */
export interface Asker {
  readonly client: NodeId
  readonly id: string
}

/** Each server is proposer, acceptor and learner. */
export interface Server {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: Disk

  // As a proposer
  readonly askers: readonly Asker[]
  /** What it would propose if it were free to. */
  readonly wish: Value
  /** The highest number that it has seen anywhere. */
  readonly highest: number
  /** Its present proposal; its value is settled in phase 2. */
  readonly proposal: Proposal | null
  readonly promises: readonly { readonly from: NodeId; readonly accepted: Proposal | null }[]
  readonly acceptedBy: readonly NodeId[]

  // As a learner
  readonly chosen: { readonly value: Value } | null
}

export function boot({ self, members, disk }: Pick<BootInfo, 'self' | 'members' | 'disk'>): Server {
  const kept = (disk as Disk | undefined) ?? { promised: 0, accepted: null }
  return {
    self,
    members,
    disk: kept,
    askers: [],
    wish: null,
    highest: kept.promised,
    proposal: null,
    promises: [],
    acceptedBy: [],
    chosen: null,
  }
}

// ---------------------------------------------------------------- what can be set, and what is told

const paper = (section: string) => `Lamport 2001, Paxos Made Simple, ${section}`

export const paxos = protocolSpec({
  types: {} as { state: Server; messages: PaxosMessage },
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

export type Config = ConfigOf<typeof paxos>
export type Event = EventOf<typeof paxos>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Server>

export const othersOf = ({ self, members }: Server): readonly NodeId[] => members.filter((member) => member !== self)
