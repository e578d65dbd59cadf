import type { Micros, NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ProtocolConfigOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import type { TxnAttemptName, TxnLockRequest, LockTable, WaitForEdge } from './lock-table.ts'
import {
  parseTxnLockingPlacement,
  type TxnLockingPlacement,
  type TxnOperation,
} from './parse-schedule-and-placement.ts'

export type TxnLockingMessage =
  | ({ readonly type: 'lock' } & TxnLockRequest)
  | ({ readonly type: 'granted' } & TxnLockRequest)
  | {
      readonly type: 'wait'
      readonly txn: TxnAttemptName
      readonly key: string
      readonly waitsFor: readonly TxnAttemptName[]
    }
  /** Releases the lock on `key`, or else all the transaction's locks and its waiting request. */
  | { readonly type: 'release'; readonly txn: TxnAttemptName; readonly key?: string }
  | { readonly type: 'abort'; readonly txn: TxnAttemptName; readonly cause: 'died' | 'wounded' | 'victim' }
  /** A site's whole local wait-for graph. `round` is set if it responds to a `confirm`. */
  | { readonly type: 'edges'; readonly edges: readonly WaitForEdge[]; readonly round?: number }
  | { readonly type: 'confirm'; readonly round: number }
  | {
      readonly type: 'probe'
      /** The transactions that the probe has passed: first its initiator, last its sender. */
      readonly path: readonly TxnAttemptName[]
      readonly to: TxnAttemptName
      /** Distinguishes the searches of one initiator. */
      readonly round: number
      /** True if a transaction on the path waits for several others, so that there may be a second cycle. */
      readonly hasBranched: boolean
    }

export type TxnLockingMessageOf<Type extends TxnLockingMessage['type']> = Extract<
  TxnLockingMessage,
  { readonly type: Type }
>

/** A transaction, as its home site knows it. */
export interface HomeSiteTxn {
  /** Also its timestamp, which a restart does not change. */
  readonly number: number
  readonly attempt: number
  readonly name: TxnAttemptName
  readonly status: 'planned' | 'running' | 'requesting' | 'blocked' | 'restarting' | 'committed' | 'aborted'
  readonly operations: readonly TxnOperation[]
  /** The number of operations that the client has issued, and the number that this attempt has completed. */
  readonly issued: number
  readonly completed: number
  readonly locks: readonly TxnLockRequest[]
  readonly waitsFor: readonly TxnAttemptName[]
  readonly probeRound: number
  /** The searches that this transaction has forwarded during its current wait: `dependent` in the paper. */
  readonly forwardedProbes: readonly string[]
}

export type TxnLockingTimerName = 'step' | 'restart' | 'lockWait' | 'probe'

export interface TxnLockingSiteState {
  readonly self: NodeId
  readonly placement: TxnLockingPlacement
  readonly hasCrashed: boolean
  /** The end of the step of the schedule's last read or write. */
  readonly lastAccessEndsAt: Micros
  readonly transactions: readonly HomeSiteTxn[]
  /** The highest transaction number that the site has seen. A new transaction gets a higher one. */
  readonly highestNumber: number
  /** The transactions share the site's timers, which are set to the earliest deadline. Sorted by time. */
  readonly deadlines: readonly {
    readonly timer: TxnLockingTimerName
    readonly txnNumber: number
    readonly at: Micros
  }[]
  readonly lockTable: LockTable
  /** Messages between the parts of this site. They are handled in the same step. */
  readonly localMessages: readonly TxnLockingMessage[]
  readonly reportedEdges: readonly WaitForEdge[]
  /** On the central detector: each site's latest report, the recent victims, and the cycle being confirmed. */
  readonly reports: Readonly<Record<NodeId, readonly WaitForEdge[]>>
  readonly victims: readonly TxnAttemptName[]
  readonly confirmation: {
    readonly round: number
    readonly cycle: readonly TxnAttemptName[]
    readonly awaited: readonly NodeId[]
  }
}

export function initTxnLockingSite(boot: NodeBootInfo<TxnLockingConfig>): TxnLockingSiteState {
  const placement = parseTxnLockingPlacement(boot.config.placement, boot.members)
  const previous = boot.previousContext as TxnLockingSiteState | undefined
  return {
    self: boot.self,
    placement: 'found' in placement ? { sites: boot.members, placed: [] } : placement,
    // The clients do not repeat the schedule, and do not reuse a transaction number.
    hasCrashed: previous !== undefined,
    highestNumber: previous?.highestNumber ?? 0,
    lastAccessEndsAt: 0,
    transactions: [],
    deadlines: [],
    lockTable: [],
    localMessages: [],
    reportedEdges: [],
    reports: {},
    victims: [],
    confirmation: { round: 0, cycle: [], awaited: [] },
  }
}

const withDeadlockHandling = { algorithm: ['timeout', 'central', 'edge-chasing', 'wait-die', 'wound-wait'] } as const

export const txnLockingSpec = defineProtocolSpec({
  types: {} as { state: TxnLockingSiteState; messages: TxnLockingMessage },
  timers: ['step', 'restart', 'lockWait', 'probe'],
  settings: {
    algorithm: {
      kind: 'choice',
      default: 'none',
      choices: ['none', 'timeout', 'central', 'edge-chasing', 'wait-die', 'wound-wait'],
      choiceLabels: { central: 'central detector', 'edge-chasing': 'edge chasing' },
      isFixed: true,
      label: 'Deadlock handling',
    },
    schedule: {
      kind: 'text',
      default: '',
      isFixed: true,
      example: 'r1(x) r2(x) w1(x) w2(x)',
      label: 'Schedule',
      help: 'r1(x) and w1(x) make T1 read and write x. c1 commits T1, a1 aborts it at once, and - is a pause. A transaction without c or a commits after the last step. Its number is its timestamp, so T1 is older than T2.',
    },
    placement: {
      kind: 'text',
      default: '',
      isFixed: true,
      example: 'x@S1 y@S2 T1@S2',
      label: 'Sites of keys and transactions',
      help: 'By default, T1, x and a are on the first site, T2, y and b are on the second, and so on. A central detector is on the first site. Move it with detector@S2.',
    },
    stepMs: {
      kind: 'number',
      default: 100,
      min: 0,
      max: 60_000,
      isFixed: true,
      unit: 'ms',
      label: 'Time between steps',
      help: 'Allow four message delays, so that an abort takes effect before the next step. For an exercise with one lock manager, use one site.',
    },
    timeoutMs: {
      kind: 'number',
      default: 500,
      min: 1,
      max: 60_000,
      unit: 'ms',
      only: { algorithm: ['timeout'] },
      label: 'Lock wait timeout',
      help: 'A short timeout aborts transactions that are not deadlocked. A long one lets a deadlock last.',
    },
    initiators: {
      kind: 'text',
      default: '',
      isFixed: true,
      example: 'T1',
      only: { algorithm: ['edge-chasing'] },
      label: 'Transactions that start probes',
      help: 'By default, every transaction does as soon as it is blocked. A transaction that you name waits until the schedule’s last read or write. Enter none to start probes only from a site’s menu.',
    },
    probeDelayMs: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 60_000,
      unit: 'ms',
      only: { algorithm: ['edge-chasing'] },
      label: 'Wait before starting a probe',
      help: 'A delay saves the probes of short waits, but a deadlock lasts longer.',
    },
    restart: {
      kind: 'flag',
      default: true,
      only: withDeadlockHandling,
      label: 'Restart aborted transactions',
      help: 'Turn this off for an exercise in which an aborted transaction takes no further steps.',
    },
    restartMs: {
      kind: 'range',
      default: [200, 400],
      min: 10,
      max: 60_000,
      unit: 'ms',
      only: withDeadlockHandling,
      label: 'Retry delay',
      help: 'The time until an aborted transaction restarts, or a probe is repeated. With a fixed delay, transactions that abort together can deadlock again.',
    },
  },
  safety: {
    'two-phase': {
      title: 'Two phases: a transaction acquires no lock after it has released one',
      why: 'Another transaction can write between two steps of a reader, so the schedule may not be serializable.',
      source: 'Eswaran et al. 1976, The Notions of Consistency and Predicate Locks in a Database System',
    },
    strict: {
      title: 'Strictness: a transaction keeps its exclusive locks until it commits or aborts',
      why: 'Another transaction can read a value whose writer has not committed and may still abort.',
      source: 'Bernstein, Hadzilacos & Goodman 1987, Concurrency Control and Recovery in Database Systems',
    },
    'confirm-cycle': {
      title: 'The detector confirms a cycle with the sites before it aborts a transaction',
      why: 'Reports from different times can form a cycle that never existed, which is a phantom deadlock.',
      source: 'Ho & Ramamoorthy 1982, Protocols for Deadlock Detection in Distributed Database Systems',
      only: { algorithm: ['central'] },
    },
    'one-victim': {
      title: 'One victim per cycle: every initiator chooses the youngest transaction of the cycle',
      why: 'Every initiator that finds the cycle aborts itself, although one abort would end the deadlock.',
      source: 'Coulouris et al., Distributed Systems: Concepts and Design, Distributed deadlocks',
      only: { algorithm: ['edge-chasing'] },
    },
  },
  sentences: {
    plans: '{node} is the home site of {txns}.',
    begins: '{txn} begins on {node} with timestamp {timestamp}.',
    defers: '{txn} is {status}, so its step {step} has to wait.',
    requests: '{txn} needs a lock on {key} in {mode} mode for {step}. The lock is managed by {site}.',
    reads: '{txn} holds a lock on {key}, so it reads {key}.',
    writes: '{txn} holds the exclusive lock on {key}, so it writes {key}.',
    blocks: '{node} marks {txn} as blocked. It waits for {blockers}.',
    unlocksEarly: '{txn} gives up its lock on {key} before it commits.',
    commits: '{txn} commits and releases its locks.',
    aborts: '{txn} aborts because {reason}. It releases its locks.',
    clientAborts: '{txn}’s client aborts it. It releases its locks and will not be restarted.',
    givesUp: '{txn} will not be restarted.',
    restarts: '{node} restarts T{timestamp} as {txn}, with its original timestamp {timestamp}.',
    ignores: '{node} ignores the {message} for {txn}, which {reason}.',
    grants:
      'No other transaction has a conflicting lock or earlier request, so {node} grants {txn} the {mode} lock on {key}.',
    conflicts: '{txn}’s request for {key} in {mode} mode conflicts with {blockers}.',
    waits: '{txn} waits for {blockers} in {node}’s queue for {key}.',
    releases: '{node} releases {txn}’s lock on {key}.',
    releasesAll: '{node} removes {txn} from its lock table.',
    timesOut: '{txn} is still waiting for {key} when its timer expires, so {node} assumes a deadlock.',
    dies: '{txn} is younger than {older}, so it may not wait for {key}: it dies.',
    wounds: '{older} is older than {txn}, which blocks it on {key}, so it wounds {txn}.',
    reports: '{node} reports its wait-for graph to the detector: {edges}.',
    merges: '{node} stores the wait-for graph of {site}: {edges}.',
    suspects: 'The reports contain the cycle {cycle}, so {node} asks {sites} to confirm it.',
    dismisses: 'The cycle {cycle} is no longer in the reports, so {node} aborts no transaction for it.',
    detects: '{node} declares the deadlock {cycle}. The victim is {txn}, {choice}.',
    startsProbe: '{txn} is blocked, so it starts a probe to {blockers}.',
    forwardsProbe: '{txn} is blocked too, so {node} forwards {initiator}’s probe to {blockers}.',
    discardsProbe: '{node} discards {initiator}’s probe, because {txn} {reason}.',
    rejects: '{node} cannot do that: {reason}.',
    lostState: '{node} has lost its lock table and its transactions in the crash.',
  },
})

export type TxnLockingConfig = ProtocolConfigOf<typeof txnLockingSpec>
export type TxnLockingEvent = ProtocolEventOf<typeof txnLockingSpec>
export type TxnLockingEventOf<Type extends TxnLockingEvent['type']> = Extract<TxnLockingEvent, { readonly type: Type }>
