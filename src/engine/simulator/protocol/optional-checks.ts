import type { ProgressSpec } from './progress.ts'

export type OptionalCheckId =
  | 'answers-say-what-was-asked'
  | 'answers-differ'
  | 'all-know-in-the-end'
  | 'counts-add-up'
  | 'enough-answered'
  | 'nobody-leads-alone'
  // State machine safety. Scenarios and links contain this id.
  | 'sure-entries-agree'
  | 'somebody-leads'
  | 'copies-catch-up'
  | 'seen-writes-survive'
  | 'falls-silent'

/** Names of the operations that an optional checker observes: an update, its inverse, and a read. */
export interface CheckedOpNames {
  readonly change: string
  readonly undo?: string
  readonly read: string
}

/** An optional checker that a protocol supports. See `engine/checkers/optional-checkers.ts`. */
export interface OptionalCheckSpec {
  readonly check: OptionalCheckId
  /** The operations to observe. Default: `write` and `read`. */
  readonly requests?: CheckedOpNames
  /** Limits `enough-answered` to the probe, because other requests may be rejected for valid reasons. */
  readonly progress?: ProgressSpec
}
