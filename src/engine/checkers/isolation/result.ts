import type { IsolationAnomaly } from './anomalies.ts'
import type { IsolationLevel } from './levels.ts'

export interface IsolationResult {
  /** False if an anomaly was found. Null if none was found but the check was incomplete. */
  readonly holds: boolean | null
  readonly why: string
  /** The anomalies, most severe first. */
  readonly anomalies: readonly IsolationAnomaly[]
  /** The weakest isolation levels that the history violates. All stronger levels are violated too. */
  readonly rulesOut: readonly IsolationLevel[]
  /** For a simulated run with anomalies: the reason why other anomalies may have been missed. */
  readonly whyIncomplete?: string
}
