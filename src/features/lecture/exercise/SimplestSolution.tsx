import type { Plan } from '../../../core/engine/plan.ts'
import type { GoalSpec } from '../../../core/engine/scenario.ts'
import type { GoalSolution } from '../../../runtime/fault-search/goal-solver.ts'
import { formatNumber } from '../../../view-model/narration/format-metrics.ts'
import { SearchButton } from '../../fault-search/SearchButton.tsx'
import { useFaultSearch } from '../../fault-search/useFaultSearch.ts'
import { strings } from '../../fault-search/strings.ts'
import { describeSolution } from './grade-table.ts'

/** Searches for a goal's simplest solution, so that the lecturer can spot unintended shortcuts. */
export function SimplestSolution({ goal, basePlan }: { goal: GoalSpec; basePlan: Plan }) {
  const search = useFaultSearch<GoalSolution>((searcher, seed, onProgress) =>
    searcher.findSolution({ goal, authored: basePlan.scenario }, seed, onProgress),
  )
  const { state } = search
  const solution = state?.status === 'found' ? state.found : undefined
  const count = solution?.changeCount.faults ?? 0
  return (
    <div className="mt-3">
      <SearchButton search={search} label={strings.findSolution()}>
        {state && strings.solutionProgress({ count: state.runs, number: formatNumber(state.runs) })}
      </SearchButton>
      <output className="mt-2 block text-14 empty:hidden">
        {solution && (
          <>
            {count > 0 ? strings.solution({ count }) : strings.solutionWithoutFault()}
            <strong className="block">{describeSolution({ script: solution.script }, basePlan)}</strong>
            <span className="text-muted">{strings.tightenGoalHint()}</span>
          </>
        )}
      </output>
    </div>
  )
}
