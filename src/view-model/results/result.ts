import type { Intervention } from '#core/engine/faults/interventions.ts'
import type { Micros, NodeId } from '#core/engine/protocol.ts'
import type { ResultKind } from '#core/engine/protocol/results.ts'

/** These say that nothing worse happens. */
export const MILD_KINDS: ReadonlySet<ResultKind> = new Set([
  'delayed',
  'recovered',
  'tolerated',
  'same-outcome',
  'unchanged',
  'pending',
])

/** These are failures of safety. No repair undoes them. */
export const UNSAFE_KINDS: ReadonlySet<ResultKind> = new Set(['lost-write', 'split-brain', 'violation'])

/** A result as a page shows it. The sentences are only for display: everything else about it is in the other fields. */
export interface ShownResult {
  readonly kind: ResultKind
  /** The time from which it is shown. */
  readonly at: Micros
  /** The time from which the run shows it. It is before `at` if only the second line is new. */
  readonly since: Micros
  /** After this time, it may no longer describe the run. */
  readonly until: Micros
  readonly nodes: readonly NodeId[]
  /** The id of the request that it is about. */
  readonly request: string | undefined
  /** The id of the violated check. */
  readonly check: string | undefined
  /** The faults and repairs that cause it. */
  readonly faults: readonly Intervention[]
  /** True if the run without the edit has it too. */
  readonly isAnyway: boolean
  /** The headline. It begins with the result's name, unless the result is pending. */
  readonly text: string
  readonly detail: string
  /** A sentence about the run without the edit. It could give away the answer to a scenario's question. */
  readonly contrast: string
  /** A headline that gives nothing away, if `text` does. */
  readonly neutralText?: string
}

export interface FaultAnswer {
  /** The results in the order in which they show. Each replaces the previous one. */
  readonly results: readonly ShownResult[]
  /** The end of the observed time. Nothing is known about what follows. */
  readonly until: Micros
  /** True if a scenario ends before the edit shows its result. */
  readonly isCutShort: boolean
}
