import type { Micros, NodeId } from '../engine/protocol.ts'

/** The result of one checker or invariant for a run up to a given time. */
export interface Verdict {
  /** The id of the checker or protocol invariant. */
  readonly check: string
  readonly title: string
  /** `null` means undecided, which satisfies no expectation. */
  readonly holds: boolean | null
  /** Set if nothing happened that could violate the property. `holds` is null, but no decision is pending. */
  readonly isVacuous?: true
  /** Set if the run ended with acknowledged writes on diverged replicas. `holds` is null. */
  readonly isAtRisk?: true
  /** Set if the checker cannot read its data or threw an error. `holds` is null, and `why` explains. */
  readonly lacksData?: true
  /** The earliest time at which the verdict could be known. */
  readonly at?: Micros
  /** The time of the event that caused the violation, if the violation could be confirmed only later. */
  readonly violatedAt?: Micros
  /** The time at which the violation ended. Undefined if it continues or is irreversible. */
  readonly until?: Micros
  /** A later violation, after the first one ended, and the nodes involved. */
  readonly again?: { readonly at: Micros; readonly nodes: readonly NodeId[] }
  /** A human-readable explanation. */
  readonly why: string
  readonly evidence: Evidence
}

export interface Evidence {
  readonly operations?: readonly string[]
  readonly nodes?: readonly NodeId[]
  /** The log entries, terms or indexes that support the verdict. */
  readonly entries?: readonly string[]
  /** Trace ids of the deciding message deliveries. Each delivery refers to its send event. */
  readonly messages?: readonly number[]
  /** The trace id of the deciding event. */
  readonly trace?: number
}
