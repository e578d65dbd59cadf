import { getStrongerLevels } from '../core/checkers/isolation/levels.ts'
import type { InitialValue } from '../core/checkers/history.ts'
import { getEdnLiteralText } from '../core/checkers/edn-literals.ts'
import type { Value } from '../core/engine/protocol.ts'
import type { HistoryCheckResult } from '../core/checkers/check-history.ts'
import type { ImportedHistory } from '../core/history-formats/raw-history.ts'

/** One history with what was found. */
export interface Judged {
  readonly named: ImportedHistory
  readonly verdict: HistoryCheckResult
  readonly ms: number
}

/** What `check --json` prints of each history. Its shape is a contract: other programs read it. */
export function reportOf({ named, verdict, ms }: Judged) {
  const { holds, why } = verdict
  const { history, assumed } = named
  return {
    id: named.id,
    holds,
    ms: Math.round(ms * 1000) / 1000,
    why,
    model: history.model,
    initial: history.initial === 'any' ? 'any' : jsonOf(history.initial.value),
    // What of these two nobody had said.
    assumed: Object.keys(assumed),
    ...(named.leftOut && { leftOut: named.leftOut }),
    ...(named.notes && { notes: named.notes }),
    ...('anomalies' in verdict && {
      anomalies: verdict.anomalies,
      rulesOut: verdict.rulesOut,
      alsoRulesOut: getStrongerLevels(verdict.rulesOut),
    }),
  }
}

/** What stands beside it where there is only one: the order found, or the part that has none. */
export function evidenceOf({ verdict }: Judged): object {
  const { holds: _, why: __, ...evidence } = verdict
  const holdsIf: InitialValue | undefined = 'holdsIf' in verdict ? verdict.holdsIf : undefined
  return { ...evidence, ...(holdsIf && holdsIf !== 'any' && { holdsIf: { value: jsonOf(holdsIf.value) } }) }
}

/** A value that JSON has no type for is written as `{"edn": ":a"}`. */
function jsonOf(value: Value): unknown {
  const edn = getEdnLiteralText(value)
  return Array.isArray(value) ? value.map(jsonOf) : edn === undefined ? value : { edn }
}
