import type { Scenario } from '#engine/simulator/scenario/schema.ts'

/** The runs that test a protocol's pseudocode, exported as `pseudocodeRuns` from its `testing/pseudocode-runs.ts`. */
export interface PseudocodeTestRuns {
  /** The run whose executed pseudocode lines are saved in a golden file. `scenario` is an id or a scenario's fields. */
  readonly golden: {
    readonly scenario: string | Partial<Scenario>
    readonly variant?: string
    readonly untilMs: number
  }
  /** Extra runs, to cover the pseudocode lines that the built-in scenarios and a few random runs do not reach. */
  readonly extraRuns: readonly Partial<Scenario>[]
  /** Statechart actions that need no pseudocode line, because they only keep records for the display or checkers. */
  readonly hiddenActions?: readonly string[]
  /** State fields that may change without a matching pseudocode line, because only the display or checkers use them. */
  readonly hiddenFields?: readonly string[]
}
