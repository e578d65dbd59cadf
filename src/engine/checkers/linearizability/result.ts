import { countWithNoun } from '#engine/lib/format-text.ts'
import type { HistoryInitialValue, HistoryModelName, HistoryCall } from '../history/history.ts'
import type { LinearizabilityProblem } from './problem.ts'

/** The result of a linearizability check. `why` explains it in one sentence. `check --json` prints these keys. */
export type LinearizabilityResult = Linearizable | LinearizabilityViolation | Inconclusive

interface Linearizable {
  readonly holds: true
  readonly why: string
  /** Call ids in linearization order. Keys are checked separately, so only the order within a key matters. */
  readonly order: readonly string[]
}

export const createLinearizableResult = (order: readonly string[]): Linearizable => ({
  holds: true,
  why: `There is an ordering of the ${countWithNoun(order.length, 'operation')} that explains every response and respects real-time order.`,
  order,
})

export interface LinearizabilityViolation {
  readonly holds: false
  readonly why: string
  readonly key: string
  /** The id of the first call whose response makes the history non-linearizable. */
  readonly culprit: string
  /**
   * The ids of a minimal set of calls that proves the violation, in invocation order. These calls cannot be linearized
   * even if every other call may take effect at any time, or never.
   */
  readonly part: readonly string[]
  /** The longest valid order of the key's calls before the violation, without the offending call. */
  readonly order: readonly string[]
  /** The positions at which the offending call was tried, each with the reason why it cannot go there. */
  readonly places: readonly RejectedPoint[]
  /** Another data type under which the history is valid. Set only if the data type was guessed. */
  readonly holdsAs?: HistoryModelName
}

/** A violation whose explanation is computed on demand, because that can take much longer than the verdict. */
export interface LazyViolation extends Pick<LinearizabilityViolation, 'holds' | 'key' | 'culprit' | 'holdsAs'> {
  /** Returns the sentence that becomes `why`. */
  readonly describe: () => string
  readonly findEvidence: () => Pick<LinearizabilityViolation, 'part' | 'order' | 'places'>
}

export type LinearizabilityVerdict = Linearizable | LazyViolation | Inconclusive

type Explained = { readonly why: string }

export const isLazyViolation = (verdict: Explained | LazyViolation): verdict is LazyViolation => 'describe' in verdict

/** Returns the `why` of a verdict, which is usually much cheaper than the whole explanation. */
export const getVerdictSummary = (verdict: Explained | LazyViolation): string =>
  isLazyViolation(verdict) ? verdict.describe() : verdict.why

/** Computes the explanation of a violation. Returns any other verdict unchanged. */
export function withVerdictExplanation<Result extends Explained>(
  verdict: Result | LazyViolation,
): Result | LinearizabilityViolation {
  if (!isLazyViolation(verdict)) return verdict
  const { holds, key, culprit, holdsAs, describe, findEvidence } = verdict
  return { holds, why: describe(), key, culprit, ...findEvidence(), ...(holdsAs && { holdsAs }) }
}

/** Adds a sentence to the description of a violation. */
export const appendToViolationMessage = (violation: LazyViolation, sentence: string): LazyViolation => ({
  ...violation,
  describe: () => `${violation.describe()} ${sentence}`,
})

export interface RejectedPoint {
  /** The checker tried to place the violating call after the call with this id. Null means before all calls. */
  readonly after: string | null
  readonly why: string
}

interface Inconclusive {
  readonly holds: null
  readonly why: string
  /** An initial value that makes the history linearizable, if the history states none. */
  readonly holdsIf?: HistoryInitialValue
  /** A data type under which the history is valid, if the history does not state its data type. */
  readonly holdsAs?: HistoryModelName
}

export interface NonLinearizableContext {
  readonly full: LinearizabilityProblem
  /** The history up to the first response that violates linearizability. */
  readonly prefix: LinearizabilityProblem
  readonly culprit: HistoryCall
  /** Slow on first use, so an explanation calls this only if it needs the result. */
  readonly getCounterexample: () => readonly HistoryCall[]
  readonly getPositions: () => readonly RejectedPoint[]
}
