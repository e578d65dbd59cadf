import type { Intervention } from '../faults/interventions.ts'
import type { Config, Message, Micros, NodeId, NodeState } from './base-types.ts'
import type { MessageLossReason, TraceEvent, TraceEventOf } from '../trace.ts'
import type { OperationRecord, WorldSnapshot } from '../world.ts'

/** The result of a fault is what it caused. See “The result of a fault” in `docs/extending.md`. */

/** The names of the results, most severe first. `recovered` follows only a repair. */
export const resultLabels = {
  'lost-write': 'Lost write',
  'split-brain': 'Split brain',
  violation: 'Violation',
  'unavailable-write': 'Unavailable write',
  failover: 'Failover',
  blocked: 'Blocked',
  rejected: 'Rejected',
  'outcome-unknown': 'Outcome unknown',
  'declared-dead': 'Declared dead',
  diverged: 'Diverged',
  'different-result': 'Different result',
  prevented: 'Prevented',
  delayed: 'Delayed',
  recovered: 'Recovered',
  tolerated: 'Tolerated',
  'same-outcome': 'Same outcome',
  unchanged: 'Nothing changes',
  pending: 'No result yet',
} as const

export type ResultKind = keyof typeof resultLabels

/** A protocol's part in the results of faults, exported as `results` from its `results.ts`. `S` is a server's state. */
export interface ResultRules<S = unknown, C = Config> {
  /** The notes that are the algorithm's output, by name. Responses to clients need not be listed. */
  readonly milestones?: Readonly<Record<string, Milestone>>
  /**
   * Returns the question that the caption shows until there is a result: `Can a majority still choose a value?` It may
   * depend on the action and on the servers at that time, but not on requests, which a sandbox adds a moment later.
   */
  question?(context: ResultContext<S, C>): string
  /** Returns what the algorithm uses clocks for. It is the reason for a skew or drift that does no harm. */
  clocks(context: ResultContext<S, C>): string
  /** Returns the results that the comparison of requests, milestones, leaders, replicas and verdicts cannot see. */
  find?(context: ResultContext<S, C>): readonly Result[]
  /**
   * Returns a better sentence for a result of that comparison, other fields to replace, or `null` if it is no result.
   * `undefined` keeps the general sentence.
   */
  explain?(result: ComparedResult, context: ResultContext<S, C>): string | Partial<Result> | null | undefined
}

/** An output of an algorithm. The phrases can use the note's placeholders. */
export interface Milestone {
  /** A verb phrase for a plural subject: `enter the critical section`, `deliver “{text}”`. Equal phrases are one output. */
  readonly phrase: string
  /** The end of the phrase, if a fault can change it: `{value}` after `decide`. */
  readonly value?: string
  /** Set if it recurs automatically, so that only its first occurrence after the fault is compared. */
  readonly isPeriodic?: true
  /** The result if it occurs only because of a fault. Default: `different-result`. */
  readonly kind?: ResultKind
}

export interface Result {
  readonly kind: ResultKind
  /** The time from which the run shows the result. */
  readonly at: Micros
  /**
   * The sentence after the result's name, without a capital or a final period. It must be true from `at` until the next
   * fault or repair, and tell of nothing that happens after `at`. For `unchanged`, it follows “because”.
   */
  readonly text: string
  /** The nodes that it is about: the new leader, the rivals, the client, or those that wait. `find` should name them. */
  readonly nodes?: readonly NodeId[]
  /** The request that it is about, as it is at the end of the observed time. */
  readonly request?: OperationRecord
  /** A second, smaller sentence, such as what the algorithm does not guarantee. */
  readonly detail?: string
}

/** A result of the general comparison, with what it is about. */
export interface ComparedResult extends Result {
  /** The event, without the reason: `Ana’s x = 2 gets no response`. */
  readonly fact: string
  readonly nodes: readonly NodeId[]
  /** For a split brain that is over, how long it lasted. */
  readonly duration?: Micros
  /** The milestone. If it is missing, this is its event in the run without faults. */
  readonly note?: TraceEventOf<'note'>
  /** The id of the violated check. */
  readonly check?: string
  /** The messages up to `at` that did not arrive, and that the request or the milestone depends on. */
  readonly undelivered: readonly UndeliveredMessage[]
}

export interface UndeliveredMessage {
  readonly from: NodeId
  readonly to: NodeId
  readonly message: Message
  /** The trace id of the `send` event. */
  readonly send: number
  /** The time at which the message was lost, or became overdue. */
  readonly at: Micros
  /** `waiting`: a link holds the message, or its receiver is paused. */
  readonly why: MessageLossReason | 'waiting'
}

/** A message that the user has held for some time, and that then arrived. */
export interface DelayedMessage extends Pick<UndeliveredMessage, 'from' | 'to' | 'message' | 'send'> {
  /** Its name in a sentence: `S1’s ACK to S2`. */
  readonly name: string
  /** The time at which it would have arrived. */
  readonly dueAt: Micros
  /** The time at which it arrived. */
  readonly at: Micros
}

/** A run from a fault until its consequences are over, if the user does nothing more. */
export interface ObservedRun<S = unknown> {
  readonly events: readonly TraceEvent[]
  readonly undelivered: readonly UndeliveredMessage[]
  /** The end of the observed time. */
  readonly to: Micros
  readonly worldAt: (at: Micros) => WorldSnapshot
  /** Returns the servers at a time, including those that are down. */
  readonly serversAt: (at: Micros) => readonly NodeState<S>[]
  /** Returns the notes with one of these names. */
  readonly notes: (...names: readonly string[]) => readonly TraceEventOf<'note'>[]
}

export interface ResultContext<S = unknown, C = Config> {
  /** The user's latest fault or repair. Other faults may precede or follow it, so take facts from `run`. */
  readonly action: Intervention
  readonly isRepair: boolean
  /** The time of `action`. */
  readonly from: Micros
  readonly config: C
  readonly run: ObservedRun<S>
  /**
   * The run to compare with. It has the same requests and the other faults, including those of the scenario, but not
   * `action`. If that is a repair, it also lacks the fault that was repaired.
   */
  readonly baseline: ObservedRun<S>
  /** The run without only `action`. It is `baseline`, unless `action` is a repair. */
  readonly previous: ObservedRun<S>
  /** The run from its first fault on. Unlike `run`, it has the causes that precede `action`. */
  readonly history: ObservedRun<S>
  /** The message that `action` has delayed. */
  readonly delayed: DelayedMessage | undefined
  /** One second of playback. A shorter delay counts as tolerated. */
  readonly second: Micros
  /** Lists nodes by name: `S1, S2 and S3`, `the bank`. */
  readonly names: (...ids: readonly NodeId[]) => string
  /** Formats a request without its client: `x = 2`, `“read x”`. */
  readonly formatRequest: (request: OperationRecord) => string
  /** Returns the name of a message's type, as the figure shows it. */
  readonly formatMessage: (message: Message) => string
  readonly formatDuration: (duration: Micros) => string
}
