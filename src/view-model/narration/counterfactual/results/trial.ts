import { describeBrokenAssumption } from '../../../../core/checkers/applicability/system-model.ts'
import { isFaultOrRepair, type Intervention } from '../../../../core/engine/faults/interventions.ts'
import type { ResultRules } from '../../../../core/engine/protocol/results.ts'
import { ignoreScenarioError } from '../../../../core/engine/scenario/errors.ts'
import { getUserScriptEdits } from '../../../../core/engine/scenario/user-edits.ts'
import type { Run } from '../../../../runtime/run.ts'
import { findFaultAnswer, type ShownResult } from './answer.ts'
import { observeRun } from './observed-run.ts'

/** How a run ends with one more fault. */
export interface FaultTrial {
  /** The result that the caption would show last. */
  readonly result: ShownResult
  readonly isOutsideModel: boolean
}

/** Adds a fault to a copy of a sandbox's run, and returns the result. Returns `undefined` if there is no such run. */
export function tryFault(base: Run, fault: Intervention, rules: ResultRules | undefined): FaultTrial | undefined {
  return ignoreScenarioError(() => {
    const run = base.edit([...base.plan.script, fault])
    // The caption is about the user's last fault or repair, which need not be the new one.
    const edits = getUserScriptEdits(run.plan)
    const edit = edits.findLast(({ intervention, isRemoved }) => !isRemoved && isFaultOrRepair(intervention))
    const answer = edit && findFaultAnswer(run, edit, rules)
    const result = answer?.results.at(-1)
    if (!answer || !result) return undefined

    const end = observeRun(run, answer.until, answer.until)
    const input = end.run.checkInputAt(end.momentAt(answer.until))
    return { result, isOutsideModel: describeBrokenAssumption(input) !== undefined }
  })
}
