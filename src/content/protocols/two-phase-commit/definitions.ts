import type { NodeBootInfo, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'

/** Phase 1: the coordinator asks a participant to vote on its part of a transaction. */
interface Prepare {
  readonly type: 'prepare'
  readonly txn: number
  /** The amount to add to the account. Negative for the payer. */
  readonly change: number
  /** The participants. They are the only banks that can know the outcome. */
  readonly banks: readonly NodeId[]
}

interface Vote {
  readonly type: 'vote'
  readonly txn: number
  readonly yes: boolean
}

/** Phase 2: commit or abort. Sent by the coordinator, or by a participant that knows the outcome. */
interface GlobalDecision {
  readonly type: 'verdict'
  readonly txn: number
  readonly commit: boolean
}

/** Acknowledges a commit, so that the coordinator stops resending it. */
interface Ack {
  readonly type: 'done'
  readonly txn: number
}

/** An in-doubt participant's request for the outcome of a transaction. */
interface Inquiry {
  readonly type: 'inquiry'
  readonly txn: number
}

export type TwoPhaseCommitMessage = Prepare | Vote | GlobalDecision | Ack | Inquiry

/** One bank's part of a transfer. `change` is negative for the payer. */

export interface TransferLeg {
  readonly bank: NodeId
  readonly change: number
}

/** A transfer that a client requested. */
interface Transfer {
  /** The operation id. */
  readonly id: string
  readonly client: NodeId
  readonly legs: readonly TransferLeg[]
}

export interface CommitRecord extends Transfer {
  /** The participants that have not acknowledged the commit. */
  readonly unackedBanks: readonly NodeId[]
}

/** A participant's record of a finished transaction. */
interface OutcomeRecord {
  readonly change: number
  readonly committed: boolean
}

export interface TwoPhaseCommitDisk {
  /** Coordinator state: the last transaction number used (persisted lazily) and the commit records by number. */
  readonly lastTxn: number
  readonly commits: Readonly<Record<number, CommitRecord>>
  /** Participant state: the account balance, the prepared transaction, and the outcomes by transaction number. */
  readonly balance: number
  readonly prepared: PreparedRecord | null
  readonly outcomes: Readonly<Record<number, OutcomeRecord>>
}

interface PreparedRecord {
  /** The local time of the yes vote. */
  readonly since: Micros
  readonly txn: number
  readonly change: number
  /** The other participants. */
  readonly others: readonly NodeId[]
}

export interface CommitVotingRound extends Transfer {
  readonly txn: number
  readonly yesVoters: readonly NodeId[]
}

export interface TwoPhaseCommitServer {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: TwoPhaseCommitDisk
  /** Coordinator state: the transaction in phase 1. Further transfers wait in `queue`. */
  readonly voting: CommitVotingRound | null
  readonly queue: readonly Transfer[]
  /** Participant state: the reads that are waiting for the account's lock. */
  readonly blockedReaders: readonly ReadAwaitingTxnDecision[]
}

export interface ReadAwaitingTxnDecision {
  readonly id: string
  readonly client: NodeId
}

/**
 * A restarted coordinator skips to the next block of transaction numbers. It thus never reuses a number, although
 * presumed abort forces nothing to disk before the votes (Mohan, Lindsay & Obermarck 1986, §3).
 */
const TXN_BLOCK_SIZE = 100

export const nextTxnNumberBlockStart = (lastTxn: number): number =>
  (Math.floor(lastTxn / TXN_BLOCK_SIZE) + 1) * TXN_BLOCK_SIZE

/** Returns the transaction numbers from the start of the current block up to `lastTxn`. */
export function getTxnNumbersInBlock(lastTxn: number): readonly number[] {
  const first = nextTxnNumberBlockStart(lastTxn) - TXN_BLOCK_SIZE + 1
  return Array.from({ length: Math.max(0, lastTxn - first + 1) }, (_, i) => first + i)
}

const OPENING_BALANCE = 1000

export function initTwoPhaseCommitServer({ self, members, disk: stored }: NodeBootInfo<never>): TwoPhaseCommitServer {
  const isBank = members[0] !== self
  const disk = (stored as TwoPhaseCommitDisk | undefined) ?? {
    lastTxn: 0,
    commits: {},
    balance: isBank ? OPENING_BALANCE : 0,
    prepared: null,
    outcomes: {},
  }
  return { self, members, disk, voting: null, queue: [], blockedReaders: [] }
}

export const getTxnCoordinator = ({ members, self }: TwoPhaseCommitServer): NodeId => members[0] ?? self

export const getTxnParticipants = ({ members }: TwoPhaseCommitServer): readonly NodeId[] => members.slice(1)

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const bernstein = 'Bernstein, Hadzilacos & Goodman 1987, Concurrency Control and Recovery in Database Systems, §7.4'

export const twoPhaseCommitSpec = defineProtocolSpec({
  types: {} as { state: TwoPhaseCommitServer; messages: TwoPhaseCommitMessage },
  timers: ['votes', 'resend', 'doubt'],
  settings: {
    voteTimeoutMs: {
      ...duration,
      default: 1000,
      label: 'The coordinator aborts if votes are still missing after',
      costs: 'Shorter: a bank that is only slow makes transfers fail. Longer: the other banks hold their locks.',
    },
    inDoubtMs: {
      ...duration,
      default: 5000,
      label: 'A bank that has voted yes grows impatient after',
      costs: 'Shorter: more questions to a coordinator that may be about to answer.',
    },
    resendMs: {
      ...duration,
      default: 1000,
      label: 'A commit that a bank has not confirmed is told again every',
      costs: 'Shorter: more messages. Longer: a bank that missed it holds its locks.',
    },
    askOthers: {
      kind: 'flag',
      default: false,
      label: 'A bank in doubt asks the other banks too',
      costs: 'More messages; and where all have voted yes and none was told, it helps nobody.',
    },
  },
  safety: {
    'yes-is-binding': {
      title: 'A bank that has voted yes waits for the verdict',
      why: 'A bank that loses patience can abort what another has committed: money is gone, or made out of nothing.',
      source: bernstein,
    },
    'vote-is-durable': {
      title: 'A yes is on disk before it is said',
      why: 'A bank that crashes forgets what it promised, and may not do its part of a transfer that is committed.',
      source: bernstein,
    },
    'verdict-is-durable': {
      title: 'A commit is on disk before anyone is told',
      why: 'A coordinator that comes back with no record of it says abort to a bank, while another has committed.',
      source: 'Gray 1978, Notes on Data Base Operating Systems, §5.8.3.3',
    },
  },
  sentences: {
    // Coordinator
    asks: 'A client asks for it, so {node} asks {payer} and {payee} whether they can move {amount}: T{txn}.',
    commits: 'All {votes} banks have voted yes, so {node} commits T{txn}.',
    abortsRefused: '{bank} votes no, so {node} aborts T{txn}.',
    abortsUnanswered: 'No vote has come from {banks}, so {node} aborts T{txn}.',
    presumesAbort: '{node} has no record that T{txn} was committed, so it tells {bank}: aborted.',
    comesBack:
      '{node} is back and reads its log. Commits on record: {commits}. What else was under way will never be committed.',

    // Participant
    promises:
      '{coordinator} asks, and {node} can: it votes yes on T{txn}. From now on its account is locked, and the decision is no longer its own.',
    promisesLightly: '{coordinator} asks, and {node} can: it votes yes on T{txn}. From now on its account is locked.',
    refusesLocked: '{node} has promised T{promised} and its account is locked, so it votes no on T{txn}.',
    refusesUncovered: '{node} has only {balance}, so it votes no on T{txn}.',
    obeysCommit: '{from} says commit, so {node} carries out T{txn} and unlocks its account after {waitedMs} ms.',
    obeysAbort: '{from} says abort, so {node} forgets T{txn} and unlocks its account after {waitedMs} ms.',
    wonders:
      '{node} voted yes on T{txn} {waitedMs} ms ago and has heard nothing since. It cannot know what the others were told, so it waits, and asks {coordinator}.',
    givesUp:
      '{node} has waited {waitedMs} ms for {coordinator} and nothing keeps it from deciding alone: it aborts T{txn}, to which it had voted yes.',
    tooLate: '{from} says that T{txn} is committed. {node} has aborted it, so its half of the transfer is missing.',
    forgotten:
      '{from} says that T{txn} is committed. {node} knows of no such promise, so its half of the transfer is missing.',
    stillOwes: '{node} is back and finds on its disk that it has promised T{txn}, so it asks how that ended.',
  },
})

export type Config = ProtocolConfigOf<typeof twoPhaseCommitSpec>
export type Event = ProtocolEventOf<typeof twoPhaseCommitSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<TwoPhaseCommitServer>

/** Returns the state to force to disk, if any. Acks and most transaction numbers wait for the next commit record. */
export function getTwoPhaseStateToPersist(
  { disk: old }: TwoPhaseCommitServer,
  { disk }: Partial<TwoPhaseCommitServer>,
  { rules }: Config,
): TwoPhaseCommitDisk | undefined {
  if (!disk) return undefined
  if (disk.commits !== old.commits) {
    const isNewCommit = old.commits[disk.lastTxn] === undefined && disk.commits[disk.lastTxn] !== undefined
    return isNewCommit && rules['verdict-is-durable'] ? disk : undefined
  }
  if (disk.lastTxn !== old.lastTxn) return disk.lastTxn % TXN_BLOCK_SIZE === 0 ? disk : undefined
  const isVote = disk.prepared !== null && old.prepared === null
  return isVote && !rules['vote-is-durable'] ? undefined : disk
}
