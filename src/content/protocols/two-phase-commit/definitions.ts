import type { BootInfo, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'

// ---------------------------------------------------------------- what servers say

/** The coordinator asks a bank whether it can do its part, and has it promise that it will. */
interface Prepare {
  readonly type: 'prepare'
  readonly txn: number
  /** What the bank's account gains; negative: what it pays. */
  readonly change: number
  /** Who takes part: nobody else can say how it ended. */
  readonly banks: readonly NodeId[]
}

interface Vote {
  readonly type: 'vote'
  readonly txn: number
  readonly yes: boolean
}

/** Of the coordinator, or of another bank that knows how it ended. */
interface Verdict {
  readonly type: 'verdict'
  readonly txn: number
  readonly commit: boolean
}

/** A bank has committed: the coordinator need not tell it again. */
interface Done {
  readonly type: 'done'
  readonly txn: number
}

/** A bank in doubt asks how it ended. */
interface Inquiry {
  readonly type: 'inquiry'
  readonly txn: number
}

export type CommitMessage = Prepare | Vote | Verdict | Done | Inquiry

// ---------------------------------------------------------------- what a server knows

/**
 * The first of the servers coordinates, the others are banks with one account each. Presumed abort (Mohan, Lindsay & Obermarck 1986):
 * what the coordinator has no record of has not been committed.
 */

export interface Part {
  readonly bank: NodeId
  readonly change: number
}

/** A transfer that a client has asked for. */
interface Transfer {
  /** The operation's id. */
  readonly id: string
  readonly client: NodeId
  readonly parts: readonly Part[]
}

export interface Commit extends Transfer {
  /** The banks that have not confirmed it. */
  readonly unconfirmed: readonly NodeId[]
}

/** A bank's part in a transaction that is over. */
interface Outcome {
  readonly change: number
  readonly committed: boolean
}

export interface Disk {
  /**
   * A coordinator's: the number of the last transaction that it has begun, and all that were committed, by their numbers. The number is
   * written with the next commit.
   */
  readonly begun: number
  readonly commits: Readonly<Record<number, Commit>>
  /** A bank's: its account, what it has promised to do once it is told, and what became of each transaction. */
  readonly balance: number
  readonly promised: Promised | null
  readonly outcomes: Readonly<Record<number, Outcome>>
}

interface Promised {
  /** When it voted yes, on its own clock. */
  readonly since: Micros
  readonly txn: number
  readonly change: number
  /** The other banks that take part. */
  readonly others: readonly NodeId[]
}

export interface Voting extends Transfer {
  readonly txn: number
  readonly yes: readonly NodeId[]
}

export interface Server {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: Disk
  /** A coordinator's: the transaction that is voted on, and the transfers that wait for it to be over. */
  readonly voting: Voting | null
  readonly queue: readonly Transfer[]
  /** A bank's: who waits to read the locked account. */
  readonly readers: readonly Reader[]
}

export interface Reader {
  readonly id: string
  readonly client: NodeId
}

/**
 * A coordinator that comes back goes on with the next hundred, so that it gives no number twice and need not write down each: presumed
 * abort forces nothing to disk before the votes (Mohan, Lindsay & Obermarck 1986, §3).
 */
const NUMBERS_AT_ONCE = 100

export const nextNumbers = (begun: number): number => (Math.floor(begun / NUMBERS_AT_ONCE) + 1) * NUMBERS_AT_ONCE

/** The numbers up to `begun` since it last did so. */
export function numbersInUse(begun: number): readonly number[] {
  const first = nextNumbers(begun) - NUMBERS_AT_ONCE + 1
  return Array.from({ length: Math.max(0, begun - first + 1) }, (_, place) => first + place)
}

/** What each account begins with. */
const OPENING_BALANCE = 1000

export function boot({ self, members, disk: left }: BootInfo<never>): Server {
  const isBank = members[0] !== self
  const disk = (left as Disk | undefined) ?? {
    begun: 0,
    commits: {},
    balance: isBank ? OPENING_BALANCE : 0,
    promised: null,
    outcomes: {},
  }
  return { self, members, disk, voting: null, queue: [], readers: [] }
}

export const coordinatorOf = ({ members, self }: Server): NodeId => members[0] ?? self

export const banksOf = ({ members }: Server): readonly NodeId[] => members.slice(1)

// ---------------------------------------------------------------- what can be set, and what is told

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const bernstein = 'Bernstein, Hadzilacos & Goodman 1987, Concurrency Control and Recovery in Database Systems, §7.4'

export const twoPhaseCommit = protocolSpec({
  types: {} as { state: Server; messages: CommitMessage },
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
    // The coordinator
    asks: 'A client asks for it, so {node} asks {payer} and {payee} whether they can move {amount}: T{txn}.',
    commits: 'All {votes} banks have voted yes, so {node} commits T{txn}.',
    abortsRefused: '{bank} votes no, so {node} aborts T{txn}.',
    abortsUnanswered: 'No vote has come from {banks}, so {node} aborts T{txn}.',
    presumesAbort: '{node} has no record that T{txn} was committed, so it tells {bank}: aborted.',
    comesBack:
      '{node} is back and reads its log. Commits on record: {commits}. What else was under way will never be committed.',

    // A bank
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

export type Config = ConfigOf<typeof twoPhaseCommit>
export type Event = EventOf<typeof twoPhaseCommit>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Server>

/** Of the records only a new commit is written at once: what banks have confirmed can wait for the next one. */
export function persistent({ disk: old }: Server, { disk }: Partial<Server>, { rules }: Config): Disk | undefined {
  if (!disk) return undefined
  if (disk.commits !== old.commits) {
    const isVerdict = old.commits[disk.begun] === undefined && disk.commits[disk.begun] !== undefined
    return isVerdict && rules['verdict-is-durable'] ? disk : undefined
  }
  if (disk.begun !== old.begun) return disk.begun % NUMBERS_AT_ONCE === 0 ? disk : undefined
  const isVote = disk.promised !== null && old.promised === null
  return isVote && !rules['vote-is-durable'] ? undefined : disk
}
