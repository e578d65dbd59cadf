export interface MaelstromCheckResult {
  /** Whether the history passes the check, or `null` if it has too little data to decide. */
  readonly holds: boolean | null
  readonly why: string
  /** The rule that was applied, as a sentence. */
  readonly rule: string
  /** Ids of the calls that show a violation, the offending call first. Empty if there is no violation. */
  readonly operations: readonly string[]
}

export type WorkloadVerdict = Omit<MaelstromCheckResult, 'rule'>
