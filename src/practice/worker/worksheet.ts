import { isSolutionWithinLimit } from '#practice/cases/figure-limit.ts'
import { loadWorksheetCase } from '#practice/cases/kind-registry.ts'

export const api = {
  /** Returns `undefined` if the solution is too large for the page. */
  async solve(text: string) {
    const { kind, parsed } = await loadWorksheetCase(text)
    const solution = kind.solve(parsed)
    return isSolutionWithinLimit(solution) ? solution : undefined
  },
}
