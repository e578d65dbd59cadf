import type { Micros, NodeId, ViolationHalf } from '#engine/simulator/protocol.ts'

/** The result of one checker or invariant for a run up to a given time. */
export interface Verdict {
  readonly check: string
  readonly title: string
  /** Whether the guarantee holds. `null` means undecided, which counts as neither a pass nor a violation. */
  readonly holds: boolean | null
  /** Set if nothing happened that could violate the property. `holds` is null, but no decision is pending. */
  readonly isVacuous?: true
  /** Set if replicas have diverged at the end, so acknowledged writes may still be lost. `holds` is null. */
  readonly isAtRisk?: true
  /** Set if the checker cannot read its data or threw an error. `holds` is null, and `why` explains. */
  readonly lacksData?: true
  /** Set if the algorithm does not guarantee the property with these settings. A violation is then no bug. */
  readonly isNotGuaranteed?: true
  /** Set on a violation in a run that breaks the algorithm's system model. `why` says how. */
  readonly isOutsideModel?: true
  /** Set on a violation of a guarantee with a safety and a liveness part, if only an update is overdue. */
  readonly isOverdue?: true
  /** The earliest time at which the verdict could be known. */
  readonly at?: Micros
  /** The time of the event that caused the violation, if the violation could be confirmed only later. */
  readonly violatedAt?: Micros
  /** The time at which the violation ended. Undefined if it continues or is irreversible. */
  readonly until?: Micros
  /** A later violation, after the first one ended, and the nodes involved. */
  readonly again?: { readonly at: Micros; readonly nodes: readonly NodeId[]; readonly why?: string }
  /** The labels for a figure. They describe `again`, if that is set. */
  readonly halves?: readonly ViolationHalf[]
  readonly why: string
  /** Set if `why` has a caveat after the checker's own finding. */
  readonly whyParts?: ExplanationParts
  /** The message of the error that the checker threw. */
  readonly error?: string
  readonly evidence: VerdictEvidence
}

interface ExplanationParts {
  readonly finding: string
  /** Why the property is not guaranteed, such as `without deadlock handling`. */
  readonly disclaimer?: string
  readonly assumption?: BrokenAssumption
}

export interface BrokenAssumption {
  /** Whether the whole system model or only this guarantee makes the assumption. */
  readonly scope: 'model' | 'guarantee'
  /** The first clause of `text`, which does not say what happened. */
  readonly summary: string
  readonly text: string
}

export const formatDisclaimer = (reason: string, property = 'this property'): string =>
  `The algorithm does not guarantee ${property} ${reason}.`

export interface VerdictEvidence {
  readonly operations?: readonly string[]
  readonly nodes?: readonly NodeId[]
  /** True if `nodes` form a wait-for cycle: each waits for the next, and the last waits for the first. */
  readonly isCycle?: true
  /** The log entries, terms or indexes that support the verdict. */
  readonly entries?: readonly string[]
  /** The trace event ids of the message deliveries that caused the verdict. */
  readonly messages?: readonly number[]
  /** The id of the trace event that caused the verdict. */
  readonly trace?: number
}
