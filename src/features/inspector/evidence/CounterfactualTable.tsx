import { getUnansweredQuestions } from '../../../runtime/player/lesson-stops.ts'
import { getUserEditsUpTo } from '../../../core/engine/user-script-edits.ts'
import { TitledSection } from '../../../ui/components/TitledSection.tsx'
import { usePlayer, usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import { useLastEditCounterfactual } from '../../../ui/timeline/counterfactual/useCounterfactual.ts'
import { getCounterfactualRows } from './counterfactual-rows.ts'

/** Compares the current run with the run without the user's edit, at the same time. Lists only the differences. */
export function CounterfactualTable() {
  const hasEdits = usePlayerSelector((player) => getUserEditsUpTo(player.run().plan, player.getState().at).length > 0)
  return hasEdits && <DiffTable />
}

function DiffTable() {
  const player = usePlayer()
  const { plan } = player.run()
  const lastEdit = useLastEditCounterfactual()
  const isOver = usePlayerSelector((current) => current.getState().at >= plan.endsAt)
  // The counterfactual column would reveal the answer to a pending question.
  if (!lastEdit || getUnansweredQuestions(plan, player.session()).length > 0) return null
  const rows = getCounterfactualRows(lastEdit.diff, plan, isOver)
  const isAgainstAuthored = lastEdit.finding.original !== undefined
  if (rows.length === 0) return null
  return (
    <TitledSection title="Differences so far">
      <table className="w-full">
        <thead>
          <tr className="text-14">
            <th scope="col">
              <span className="sr-only">Guarantee or metric</span>
            </th>
            <th scope="col" className="pb-1 pe-3 text-start font-bold whitespace-nowrap">
              This run
            </th>
            <th scope="col" className="pb-1 text-start font-semibold whitespace-nowrap text-muted">
              {isAgainstAuthored ? 'Original' : 'Without that'}
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ label, actual, counterfactual }) => (
            <tr key={label} className="border-t border-line align-baseline">
              <th scope="row" className="py-2.5 pe-3 text-start font-semibold">
                {label}
              </th>
              <td className={`py-2.5 pe-3 font-bold ${actual.isBad ? 'text-lost' : ''}`}>{actual.text}</td>
              <td className={`py-2.5 ${counterfactual.isBad ? 'text-lost' : 'text-muted'}`}>{counterfactual.text}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </TitledSection>
  )
}
