import { emptyChunkedList } from '../../../core/engine/chunked-list.ts'
import type { NodeBootInfo, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ProtocolConfigOf, HandlerResult, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import { THREE_PHASE_MODE_CONDITION, threePhaseNoteTemplates } from './three-phase/definitions.ts'
import type {
  PreCommitOrAbortState,
  TerminationProtocolState,
  ThreePhaseCommitMessage,
} from './three-phase/definitions.ts'
import type { TxnRecords } from './txn-records.ts'

/** Phase 1: the coordinator asks a participant to vote on its part of a transaction. */
interface Prepare {
  readonly type: 'prepare'
  readonly txn: number
  /** The amount to add to the account. Negative for the payer. */
  readonly change: number
  /** The banks that take part in the transaction. An in-doubt bank can ask them for the outcome. */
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

export type TwoPhaseCommitMessage = Prepare | Vote | GlobalDecision | Ack | Inquiry | ThreePhaseCommitMessage

/** One bank's part of a transfer. `change` is negative for the payer. */
export interface BankTransferLeg {
  readonly bank: NodeId
  readonly change: number
}

interface Transfer {
  /** The id of the client's operation. */
  readonly id: string
  readonly client: NodeId
  readonly session: string
  readonly serial: number
  readonly legs: readonly BankTransferLeg[]
}

interface CommitRecord {
  readonly txn: number
  /** The id of the client's operation. */
  readonly id: string
}

/** A committed transaction, with the banks that have not acknowledged it. */
export interface UnackedCommit {
  readonly txn: number
  readonly banks: readonly NodeId[]
}

interface OutcomeRecord {
  readonly txn: number
  readonly change: number
  readonly committed: boolean
}

export interface TwoPhaseCommitDisk {
  /** Coordinator state: the last transaction number used (persisted lazily) and the commit records. */
  readonly lastTxn: number
  readonly commits: TxnRecords<CommitRecord>
  readonly unackedCommits: readonly UnackedCommit[]
  /** The highest serial number that each client session has committed. A request with a higher one is not a retry. */
  readonly committedSerials: Readonly<Record<string, number>>
  /** In three-phase commit, the undecided transaction for which the coordinator has sent PRE-COMMIT. */
  readonly preCommitted?: CommitVotingRound | null
  /** Participant state: the account balance, the prepared transaction, and the outcomes. */
  readonly balance: number
  readonly prepared: PreparedRecord | null
  readonly outcomes: TxnRecords<OutcomeRecord>
}

interface PreparedRecord {
  /** The time at which this bank voted yes, on its own clock. */
  readonly since: Micros
  readonly txn: number
  readonly change: number
  /** The other banks that take part in the transaction. */
  readonly others: readonly NodeId[]
  /** Set in three-phase commit once the bank is no longer uncertain. */
  readonly state?: PreCommitOrAbortState
}

export interface CommitVotingRound extends Transfer {
  readonly txn: number
  readonly yesVoters: readonly NodeId[]
}

export interface TwoPhaseCommitServer {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: TwoPhaseCommitDisk
  /** Coordinator state: the undecided transaction. Further transfers wait in `queue`. */
  readonly voting: CommitVotingRound | null
  readonly queue: readonly Transfer[]
  /** In three-phase commit, the banks that have sent the coordinator an ACK, or that have asked it after a restart. */
  readonly responders?: readonly NodeId[]
  readonly termination?: TerminationProtocolState
  /** Participant state: the reads that are waiting for the account's lock. */
  readonly blockedReaders: readonly BlockedBalanceRead[]
}

export interface BlockedBalanceRead {
  readonly id: string
  readonly client: NodeId
}

/**
 * How many transaction numbers the coordinator reserves with one disk write. After a restart it skips to the next
 * multiple, such as from 142 to 200, so it never reuses a number (Mohan, Lindsay & Obermarck 1986, §3).
 */
const TXN_BLOCK_SIZE = 100

export const nextTxnIdBlockStart = (lastTxn: number): number =>
  (Math.floor(lastTxn / TXN_BLOCK_SIZE) + 1) * TXN_BLOCK_SIZE

/** Returns the transaction numbers after the last multiple of 100, up to `lastTxn`: 203 gives 201, 202, 203. */
export function getTxnIdsInCurrentBlock(lastTxn: number): readonly number[] {
  const first = nextTxnIdBlockStart(lastTxn) - TXN_BLOCK_SIZE + 1
  return Array.from({ length: Math.max(0, lastTxn - first + 1) }, (_, i) => first + i)
}

const OPENING_BALANCE = 1000

export function initTwoPhaseCommitServer({ self, members, disk: stored }: NodeBootInfo<never>): TwoPhaseCommitServer {
  const isBank = members[0] !== self
  const disk: TwoPhaseCommitDisk = (stored as TwoPhaseCommitDisk | undefined) ?? {
    lastTxn: 0,
    commits: emptyChunkedList(),
    unackedCommits: [],
    committedSerials: {},
    balance: isBank ? OPENING_BALANCE : 0,
    prepared: null,
    outcomes: emptyChunkedList(),
  }
  return { self, members, disk, voting: disk.preCommitted ?? null, queue: [], blockedReaders: [] }
}

export const getTxnCoordinator = ({ members, self }: TwoPhaseCommitServer): NodeId => members[0] ?? self

export const getTxnParticipants = ({ members }: TwoPhaseCommitServer): readonly NodeId[] => members.slice(1)

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const onlyTwoPhase = { algorithm: ['two-phase'] } as const
const bernstein = 'Bernstein, Hadzilacos & Goodman 1987, Concurrency Control and Recovery in Database Systems, §7.4'

export const twoPhaseCommitSpec = defineProtocolSpec({
  types: {} as { state: TwoPhaseCommitServer; messages: TwoPhaseCommitMessage },
  timers: ['votes', 'resend', 'doubt'],
  settings: {
    algorithm: {
      kind: 'choice',
      default: 'two-phase',
      choices: ['two-phase', 'three-phase'],
      choiceLabels: { 'two-phase': 'two-phase commit', 'three-phase': 'three-phase commit' },
      label: 'Algorithm',
      isFixed: true,
    },
    voteTimeoutMs: {
      ...duration,
      default: 1000,
      label: 'Vote timeout',
      help: 'The coordinator aborts if a vote is still missing after this time. With a shorter timeout, a slow bank causes transfers to abort. With a longer one, the other banks hold their locks for longer. Three-phase commit waits equally long for ACKs and states.',
    },
    inDoubtMs: {
      ...duration,
      default: 5000,
      label: 'In-doubt timeout',
      help: 'How long a bank that voted yes waits before it asks for the decision, or in three-phase commit, replaces the coordinator. With a shorter timeout, the coordinator may be about to respond anyway.',
    },
    resendMs: {
      ...duration,
      default: 1000,
      label: 'Commit retry interval',
      help: 'The coordinator resends Commit until every bank acknowledges it. A shorter interval means more messages. With a longer one, a bank that missed the Commit holds its locks for longer.',
    },
    askOthers: {
      kind: 'flag',
      default: false,
      label: 'Cooperative termination',
      help: 'A bank that is in doubt also asks the other banks for the decision. This takes more messages, and it does not help if they all voted yes and none knows the decision.',
      only: onlyTwoPhase,
    },
    requireMajority: {
      kind: 'flag',
      default: false,
      label: 'Majority termination',
      help: 'A new coordinator needs a majority of the participants. This keeps atomicity during a partition, but a minority blocks.',
      isFixed: true,
      only: THREE_PHASE_MODE_CONDITION,
    },
  },
  safety: {
    'yes-is-binding': {
      title: 'A participant that voted yes must wait for the decision',
      why: 'A bank that times out can abort a transfer that another bank has committed, so money is lost or created.',
      source: bernstein,
      only: onlyTwoPhase,
    },
    'vote-is-durable': {
      title: 'A participant logs its yes vote before sending it',
      why: 'Without this rule, a bank that crashes loses the record of its vote and may never apply its part of a committed transfer.',
      source: bernstein,
      only: onlyTwoPhase,
    },
    'verdict-is-durable': {
      title: 'The coordinator logs its commit decision before sending it',
      why: 'A restarted coordinator has no record of the commit, so it can send Abort to one bank after another bank has committed.',
      source: 'Gray 1978, Notes on Data Base Operating Systems, §5.8.3.3',
      only: onlyTwoPhase,
    },
    'wait-for-acks': {
      title: 'Wait for the ACKs of PRE-COMMIT before committing',
      why: 'One bank can commit while the others are uncertain. If it crashes together with the coordinator, the others abort.',
      source: 'Skeen 1981, Nonblocking Commit Protocols',
      only: THREE_PHASE_MODE_CONDITION,
    },
  },
  sentences: {
    // Coordinator
    asks: '{node} starts transaction T{txn} to transfer {amount} and sends Prepare to {payer} and {payee}.',
    commits: '{node} has received yes votes from all {votes} participants, so it commits T{txn}.',
    abortsRefused: '{bank} votes no, so {node} aborts T{txn}.',
    abortsUnanswered: '{node} times out waiting for {banks} to vote, so it aborts T{txn}.',
    presumesAbort: '{node} has no commit record for T{txn}, so it sends Abort to {bank} (presumed abort).',
    comesBack:
      '{node} restarts and reads its log. Commit records found: {commits}. Any other transaction that was in progress is presumed aborted.',

    // Participant
    promises:
      '{node} receives Prepare from {coordinator}, locks its account and votes yes on T{txn}. It can no longer decide the outcome on its own.',
    promisesLightly: '{node} receives Prepare from {coordinator}, locks its account and votes yes on T{txn}.',
    refusesLocked: '{node}’s account is locked by the prepared transaction T{promised}, so {node} votes no on T{txn}.',
    refusesUncovered: '{node}’s balance is only {balance}, so it votes no on T{txn}.',
    obeysCommit: '{node} receives Commit from {from}, applies T{txn} and unlocks its account after {waitedMs} ms.',
    obeysAbort: '{node} receives Abort from {from}, discards T{txn} and unlocks its account after {waitedMs} ms.',
    wonders:
      '{node} voted yes on T{txn} {waitedMs} ms ago and is still in doubt. It cannot know the outcome, so it asks {coordinator} for the decision and keeps waiting.',
    givesUp:
      '{node} has waited {waitedMs} ms for {coordinator}. It aborts T{txn} on its own, even though it voted yes.',
    tooLate:
      '{node} receives Commit for T{txn} from {from}, but it has already aborted T{txn}. Its half of the transfer is not applied.',
    forgotten:
      '{node} receives Commit for T{txn} from {from}, but it has no record of voting yes. Its half of the transfer is not applied.',
    stillOwes: '{node} restarts and finds its yes vote for T{txn} on disk, so it asks for the decision.',

    ...threePhaseNoteTemplates,
  },
})

export type TwoPhaseConfig = ProtocolConfigOf<typeof twoPhaseCommitSpec>
export type TwoPhaseInputEvent = ProtocolEventOf<typeof twoPhaseCommitSpec>
export type TwoPhaseEventOf<Type extends TwoPhaseInputEvent['type']> = Extract<
  TwoPhaseInputEvent,
  { readonly type: Type }
>
export type TwoPhaseHandlerResult = HandlerResult<TwoPhaseCommitServer>

/** Returns the state that must be written to disk now, or `undefined` if the change can be saved later. */
export function getTwoPhaseStateToPersist(
  { disk: old }: TwoPhaseCommitServer,
  { disk }: Partial<TwoPhaseCommitServer>,
  { algorithm, rules }: TwoPhaseConfig,
): TwoPhaseCommitDisk | undefined {
  if (!disk || algorithm === 'three-phase') return disk
  if (disk.commits !== old.commits) return rules['verdict-is-durable'] ? disk : undefined
  if (disk.unackedCommits !== old.unackedCommits) return undefined
  if (disk.lastTxn !== old.lastTxn) return disk.lastTxn % TXN_BLOCK_SIZE === 0 ? disk : undefined
  const isVote = disk.prepared !== null && old.prepared === null
  return isVote && !rules['vote-is-durable'] ? undefined : disk
}
