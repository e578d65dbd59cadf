import { countChanges } from '../../core/checkers/learner-changes.ts'
import type { Task } from './task.ts'
import { strings } from './strings.ts'

/**
 * The faults that a goal's solution adds. The soak searches for a way with fewer, and fails where there is one: so this is the best that
 * is known, and no more than that.
 */
export const parOf = ({ solution, told }: Pick<Task, 'solution' | 'told'>): number | undefined =>
  solution && countChanges({ ...told, script: solution }, told).faults

export const parText = (par: number): string => (par === 0 ? strings.parWithout() : strings.par({ count: par }))

export function reachedText(faults: number, par: number | undefined): string {
  if (par === undefined || faults + par === 0) return strings.isReached()
  if (faults < par) return strings.belowPar({ count: par })
  return `${strings.isReached()} ${faults === par ? strings.atPar() : parText(par)}`
}
