import type { Call } from '../../history.ts'
import type { LinearizabilityProblem } from '../problem.ts'
import type { RejectedPosition } from '../result.ts'

export interface ViolationContext {
  readonly full: LinearizabilityProblem
  /** The history truncated at the culprit's response. */
  readonly prefix: LinearizabilityProblem
  readonly culprit: Call
  readonly counterexample: readonly Call[]
  readonly positions: readonly RejectedPosition[]
}
