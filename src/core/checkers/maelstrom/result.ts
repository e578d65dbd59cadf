/** The result of one of Maelstrom's workload checks. Plain data. */
export interface MaelstromCheckResult {
  /** `null` if the history has too little data for the rule. */
  readonly holds: boolean | null
  readonly why: string
  /** The rule that was applied, as a sentence. */
  readonly rule: string
  /** Ids of the calls that show a violation, the offending call first. Empty if there is no violation. */
  readonly operations: readonly string[]
}

/** The result for the calls on one key. */
export type MaelstromKeyResult = Omit<MaelstromCheckResult, 'rule'>
