import type { SolutionMutant } from '../mutant.ts'

/** A bug in a benchmark program. The comment above each mutant gives an execution that violates a guarantee. */
export interface BenchmarkMutant extends Required<Pick<SolutionMutant, 'changes'>> {
  readonly id: string
  readonly challenge: number
  readonly description: string
  /** A report of this kind of bug in a real implementation, or the text that warns about it. */
  readonly source?: string
}
