import type { Plan } from '../../../core/engine/plan.ts'
import type { GoalSpec } from '../../../core/engine/scenario.ts'
import type { GoalSolution } from '../../../runtime/fault-search/goal-solver.ts'
import { formatNumber } from '../../../view-model/narration/format-metrics.ts'
import { SearchButton } from '../../fault-search/SearchButton.tsx'
import { useFaultSearch } from '../../fault-search/useFaultSearch.ts'
import { strings } from '../../fault-search/strings.ts'
import { doneText } from './grades.ts'

/** Students will find the plainest way to a goal, and it may not be the one that was meant. `given`: the run in which it is set. */
export function SimplestSolution({ goal, given }: { goal: GoalSpec; given: Plan }) {
  const search = useFaultSearch<GoalSolution>((seeker, seed, tell) =>
    seeker.findSolution({ goal, authored: given.scenario }, seed, tell),
  )
  const { state } = search
  const way = state?.status === 'found' ? state.found : undefined
  const count = way?.changeCount.faults ?? 0
  return (
    <div className="mt-3">
      <SearchButton search={search} label={strings.findSolution()}>
        {state && strings.solutionProgress({ count: state.runs, number: formatNumber(state.runs) })}
      </SearchButton>
      <output className="mt-2 block text-14 empty:hidden">
        {way && (
          <>
            {count > 0 ? strings.solution({ count }) : strings.solutionWithoutFault()}
            <strong className="block">{doneText({ script: way.script }, given)}</strong>
            <span className="text-muted">{strings.tightenGoalHint()}</span>
          </>
        )}
      </output>
    </div>
  )
}
