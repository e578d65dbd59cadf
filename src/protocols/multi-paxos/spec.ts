import { defineSpec, message, type ConfigOf, type EventOf, type MessageOf, type NoteNameOf } from '#kit'
import { formatSlots, formatValue, type Outcome, type ReportedSlot, type SlotValue, type Txn } from './log.ts'

/** The slots that the leader knows to be chosen: all up to `upTo`, and those in `also`. */
export interface ChosenSlots {
  readonly upTo: number
  readonly also: readonly number[]
}

export const ONLY_SINGLE_LOG = { only: { algorithm: ['multi-paxos'] } } as const
export const ONLY_2PC = { only: { algorithm: ['two-phase-commit'] } } as const

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const lamport = (section: string) => `Lamport 2001, Paxos Made Simple, ${section}`
const spanner = 'Corbett et al. 2012, Spanner, §4.2.1'

const formatEntrySlots = (entries: readonly ReportedSlot[]): string => formatSlots(entries.map(({ slot }) => slot))

export const spec = defineSpec({
  messages: {
    /** Phase 1a for every slot from `from` on. */
    prepare: message<{ ballot: number; from: number }>(
      'PREPARE',
      ({ ballot, from }) => `PREPARE(${ballot}, from ${from})`,
    ),
    promise: message<{ ballot: number; from: number; entries: readonly ReportedSlot[] }>(
      'PROMISE',
      ({ ballot, entries }) =>
        entries.length > 0 ? `PROMISE(${ballot}, ${formatEntrySlots(entries)})` : `PROMISE(${ballot})`,
    ),
    accept: message<{ ballot: number; slot: number; value: SlotValue; chosen: ChosenSlots }>(
      'ACCEPT',
      ({ ballot, slot, value }) => {
        const text = 'txn' in value ? formatValue(value) : `${ballot}, slot ${slot}, ${formatValue(value)}`
        return { text: `ACCEPT(${text})`, routine: false, ...(value.kind === 'write' && { carries: [value.id] }) }
      },
    ),
    accepted: message<{ ballot: number; slot: number }>(
      'ACCEPTED',
      ({ ballot, slot }) => `ACCEPTED(${ballot}, slot ${slot})`,
    ),
    nack: message<{ ballot: number; promised: number }>(
      'NACK',
      ({ ballot, promised }) => `NACK(${ballot}, promised ${promised})`,
    ),
    heartbeat: message<{ ballot: number; chosen: ChosenSlots; nextSlot: number }>('HEARTBEAT', ({ ballot }) => ({
      text: `HEARTBEAT(${ballot})`,
      routine: true,
    })),
    /** Asks for the values of chosen slots. The response is `chosen`. */
    catchUp: message<{ slots: readonly number[] }>('CATCH-UP', ({ slots }) => `CATCH-UP(${formatSlots(slots)})`),
    chosen: message<{ entries: readonly ReportedSlot[] }>(
      'CHOSEN',
      ({ entries }) => `CHOSEN(${formatEntrySlots(entries)})`,
    ),

    // Two-phase commit, between the leaders of different groups
    txnPrepare: message<{ txn: Txn }>('Prepare (2PC)', ({ txn }) => `${txn.name}: Prepare`),
    vote: message<{ txn: Txn; yes: boolean }>('Vote', ({ txn, yes }) => `${txn.name}: Vote ${yes ? 'yes' : 'no'}`),
    decision: message<{ txn: Txn; outcome: Outcome }>(
      'Decision',
      ({ txn, outcome }) => `${txn.name}: ${outcome === 'commit' ? 'Commit' : 'Abort'}`,
    ),
    ack: message<{ txn: Txn }>('Ack', ({ txn }) => ({ text: `${txn.name}: Ack`, routine: true })),
    inquiry: message<{ txn: Txn }>('Decision request', ({ txn }) => `${txn.name}: Decision?`),
  },
  timers: ['election', 'heartbeat', 'resend', 'transaction'],
  settings: {
    algorithm: {
      kind: 'choice',
      default: 'multi-paxos',
      choices: ['multi-paxos', 'two-phase-commit'],
      choiceLabels: { 'multi-paxos': 'Multi-Paxos', 'two-phase-commit': 'Two-phase commit over Paxos groups' },
      isFixed: true,
      label: 'Algorithm',
    },
    groups: {
      ...ONLY_2PC,
      kind: 'number',
      default: 3,
      min: 1,
      max: 6,
      step: 1,
      isFixed: true,
      label: 'Groups',
      help: 'The servers are divided into this many groups, in order. G1 stores the account A, G2 stores B, and so on. A single group stores A and B.',
    },
    alpha: {
      ...ONLY_SINGLE_LOG,
      kind: 'number',
      default: 8,
      min: 1,
      max: 32,
      step: 1,
      label: 'Slots in flight (α)',
      help: 'Once slots 1 to i are chosen, the leader may propose up to slot i + α. A larger α allows more commands at once, but a crash can leave a gap of up to α − 1 slots.',
    },
    stableLeader: {
      ...ONLY_SINGLE_LOG,
      kind: 'flag',
      default: true,
      label: 'Stable leader',
      help: 'A stable leader runs phase 1 once for all slots. Otherwise it repeats phase 1 for every command, as separate instances of Paxos would, which takes twice the messages.',
    },
    electionTimeoutMs: {
      ...duration,
      kind: 'range',
      default: [250, 500],
      label: 'Election timeout',
      help: 'A server that gets no message from a leader for a random time in this range starts phase 1. A shorter timeout replaces a crashed leader sooner, but may also replace a slow one.',
    },
    heartbeatMs: {
      ...duration,
      default: 100,
      label: 'Heartbeat interval',
      help: 'A leader that has sent no ACCEPT for this long sends a heartbeat, which also announces the chosen slots. It must be shorter than the election timeout.',
    },
    resendMs: {
      ...duration,
      default: 200,
      label: 'Retransmission timeout',
      help: 'A leader that makes no progress for this long resends its requests. A timeout below the round-trip time causes needless messages.',
    },
    voteTimeoutMs: {
      ...ONLY_2PC,
      ...duration,
      default: 1000,
      label: 'Vote timeout',
      help: 'The coordinator aborts if a vote is still missing after this time. This also ends a deadlock. With a longer timeout, the other groups hold their locks for longer.',
    },
    txnRetryMs: {
      ...ONLY_2PC,
      ...duration,
      default: 300,
      label: 'Retry interval between groups',
      help: 'A leader that is still waiting for another group after this time sends its request to every server of that group. A shorter interval finds a new leader sooner, but takes more messages.',
    },
  },
  safety: {
    'adopt-accepted': {
      title: 'In each slot, propose the reported value with the highest ballot',
      why: 'The value may already be chosen, so a new leader that ignores it can get a second value chosen in the same slot.',
      source: lamport('§2.2 and §3'),
    },
    'promise-is-durable': {
      title: 'Write promises and accepted values to disk before replying',
      why: 'An acceptor that crashes forgets what it promised and accepted, so a second value can be chosen in a slot.',
      source: lamport('§2.5'),
    },
    'fill-gaps': {
      ...ONLY_SINGLE_LOG,
      title: 'A new leader fills the gaps in the log with no-ops',
      why: 'No value is proposed for the gap, so the commands after it are never executed.',
      source: lamport('§3'),
    },
    'execute-in-order': {
      ...ONLY_SINGLE_LOG,
      title: 'Execute a slot only after all earlier slots',
      why: 'Servers learn the chosen slots in different orders, so their states can diverge.',
      source: lamport('§3'),
    },
    'replicate-before-voting': {
      ...ONLY_2PC,
      title: 'A participant votes yes only after its PREPARE record is chosen',
      why: 'The group’s next leader may have no record of the vote, so the group never applies its part of a committed transfer.',
      source: spanner,
    },
    'replicate-before-announcing': {
      ...ONLY_2PC,
      title: 'The coordinator announces its decision only after the record is chosen',
      why: 'The group’s next leader may have no record of the commit, so it can abort a transfer that another group has committed.',
      source: spanner,
    },
    'restore-locks': {
      ...ONLY_2PC,
      title: 'A new leader restores the locks of prepared transactions',
      why: 'A second transfer can read a balance that a prepared transfer is about to change, so one of the two updates is lost.',
      source: 'Corbett et al. 2012, Spanner',
    },
  },
  sentences: {
    // Phase 1
    prepares: '{node} starts phase 1 with ballot {ballot}. One PREPARE covers every slot from {slot} on.',
    preparesAgain: 'Without a stable leader, {node} repeats phase 1 for its next command, from slot {slot} on.',
    alreadyLeader: '{node} is already the leader, so it does not need a new ballot.',
    promises: '{node} promises ballot {ballot} to {from}. It has accepted nothing from slot {slot} on.',
    promisesAndReports: '{node} promises ballot {ballot} to {from} and reports its values for {slots}.',
    rejects: '{node} has promised ballot {promised}, so it rejects ballot {ballot} from {from}.',
    becameLeader:
      '{node} has {count} of {members} promises for ballot {ballot}, so it is the leader. The next command gets slot {slot}.',
    stepsDown: '{node} learns of the higher ballot {higher} from {from} and gives up ballot {ballot}.',
    ignoresAccepted: 'Phase 1 reported values for {slots}, but {node} ignores them.',
    leavesGaps: 'Phase 1 reported no value for {slots}, and {node} proposes none.',

    // Phase 2
    proposes: '{node} proposes {value} for slot {slot} in ballot {ballot}.',
    adopts: '{value} was accepted for slot {slot} and may be chosen, so {node} proposes it again in ballot {ballot}.',
    fillsGap: 'Slot {slot} is a gap, so {node} proposes a no-op for it in ballot {ballot}.',
    windowFull: 'Slot {open} is not chosen yet and α is {alpha}, so {node} cannot propose slot {slot} yet.',
    accepts: '{node} accepts {value} for slot {slot} in ballot {ballot}.',
    chosen: '{node} learns that {count} of {members} acceptors have accepted {value} for slot {slot}, so it is chosen.',

    // Learning and executing
    learns: '{node} learns from {from} what is chosen in {slots}.',
    catchesUp: '{node} has no value from ballot {ballot} for the chosen {slots}, so it asks {from}.',
    executes: '{node} executes slot {slot}: {value}.',
    executesEarly: '{node} executes slot {slot} ({value}) although it has not executed slot {open}.',
    waitsForGap: '{node} cannot execute slot {slot} yet, because it knows no chosen value for slot {open}.',
    skipsRepeated: '{node} has already executed this request or a later one of {client}, so slot {slot} has no effect.',

    // Two-phase commit
    invalidTransfer:
      '{node} rejects the request. It must transfer a positive whole amount between different accounts out of {accounts}, such as A>B.',
    waitsForLock: '{holder} holds the lock on {accounts}, so {txn} waits at {node}.',
    coordinates: '{node} locks {accounts} and coordinates {txn}. It sends Prepare to {groups}.',
    commitsAlone: '{txn} involves only {group}, so {node} replicates one COMMIT record without two-phase commit.',
    locks: '{node} locks {accounts} for {txn} and replicates a PREPARE record.',
    votesYes: 'The PREPARE record of {txn} is chosen in {group}, so {node} votes yes.',
    votesEarly: '{node} votes yes on {txn} before its PREPARE record is chosen.',
    votesNo: '{txn} would overdraw {accounts}, so {node} votes no.',
    decidesCommit: 'Every other group has voted yes on {txn}, so {node} replicates a COMMIT record.',
    abortsOverdraft: '{txn} would overdraw {accounts}, so {node} replicates an ABORT record.',
    abortsRefused: '{groups} votes no on {txn}, so {node} replicates an ABORT record.',
    abortsUnanswered: '{node} times out waiting for {groups} to vote on {txn}, so it replicates an ABORT record.',
    abortsUnknown:
      '{from} asks about {txn}, but {node} finds no decision in its log, so it replicates an ABORT record.',
    announces: 'The {record} record of {txn} is chosen in {group}, so {node} announces the decision.',
    announcesEarly: '{node} announces the decision on {txn} before its {record} record is chosen.',
    findsDecision: '{node} finds the {record} record of {txn} in its log and sends the decision to {to}.',
    logsOutcome: '{node} receives the decision on {txn} and replicates the {record} record.',
    hasNoRecord: '{node} receives Commit for {txn}, but it has no PREPARE record, so it cannot apply the transfer.',
    appliesPrepare: '{node} records that {txn} is prepared.',
    appliesOutcome: '{node} applies the {record} record of {txn}, which leaves {balances}.',
    unlocks: 'The {record} record of {txn} is chosen in {group}, so {node} unlocks {accounts}.',
    inquires: '{txn} is still in doubt at {node}, so it asks every server of {groups} for the decision.',
    restoresLock: '{node} finds a PREPARE record of {txn} without an outcome, so it locks {accounts} again.',
    forgetsLock: '{node} finds a PREPARE record of {txn} without an outcome, but it leaves {accounts} unlocked.',
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type On<Type> = EventOf<typeof spec, Type>
