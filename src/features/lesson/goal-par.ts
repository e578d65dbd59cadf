import { countChanges } from '../../core/checkers/learner-changes.ts'
import type { GoalTask } from './goal-task.ts'
import { strings } from './strings.ts'

/**
 * Returns the goal's par: the number of faults that its solution adds. This is the best known count, not a proven
 * minimum: the soak test searches for a solution with fewer faults and fails if it finds one.
 */
export const getParFaultCount = ({ solution, authored }: Pick<GoalTask, 'solution' | 'authored'>): number | undefined =>
  solution && countChanges({ ...authored, script: solution }, authored).faults

export const describeParFaultCount = (par: number): string =>
  par === 0 ? strings.parZero() : strings.par({ count: par })

export function describeGoalReached(faults: number, par: number | undefined): string {
  if (par === undefined || faults + par === 0) return strings.reached()
  if (faults < par) return strings.belowPar({ count: par })
  return `${strings.reached()} ${faults === par ? strings.atPar() : describeParFaultCount(par)}`
}
