import { createRunPlan, type RunPlan } from '../../../core/engine/run-plan.ts'
import type { ExerciseSolution } from '../../../runtime/exercise-grading/grade.ts'
import { diffRunSetups } from '../compare/setup-differences.ts'
import { strings as compareStrings } from '../compare/strings.ts'
import { strings } from './strings.ts'

/** Lists the interventions and settings in which a solution differs from the run that the exercise starts from. */
export function describeExerciseSolution(solution: Partial<ExerciseSolution>, basePlan: RunPlan): string {
  const plan = createRunPlan({ ...basePlan.scenario, ...solution }, basePlan.protocol)
  const differences = diffRunSetups(basePlan, plan).map(({ label, a, b }) =>
    b === compareStrings.absent()
      ? strings.removed({ what: label, action: a })
      : strings.changed({ what: label, action: b }),
  )
  return differences.join('; ')
}
