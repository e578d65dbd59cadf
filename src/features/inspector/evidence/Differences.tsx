import { getUnansweredQuestions } from '../../../runtime/player/stops.ts'
import { getUserEditsUpTo } from '../../../core/engine/user-edits.ts'
import { Section } from '../../../ui/components/Section.tsx'
import { usePlayer, usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import { useLastEditEffect } from '../../../ui/timeline/counterfactual/useCounterfactual.ts'
import { rowsOf } from './differing.ts'
import { strings } from './strings.ts'

/** After one's own act: only what it has changed, beside the story's run at the same moment. */
export function Differences() {
  const isActedUpon = usePlayerSelector(
    (player) => getUserEditsUpTo(player.run().plan, player.getState().at).length > 0,
  )
  return isActedUpon && <Table />
}

function Table() {
  const player = usePlayer()
  const { plan } = player.run()
  const change = useLastEditEffect()
  const isOver = usePlayerSelector((each) => each.getState().at >= plan.endsAt)
  // The story's column would answer what is still asked.
  if (!change || getUnansweredQuestions(plan, player.session()).length > 0) return null
  const rows = rowsOf(change.diff, plan, isOver)
  const wasTold = change.finding.was !== undefined
  if (rows.length === 0) return null
  return (
    <Section title={strings.differs()}>
      <table className="w-full">
        <thead>
          <tr className="text-14">
            <th scope="col">
              <span className="sr-only">{strings.what()}</span>
            </th>
            <th scope="col" className="pb-1 pe-3 text-start font-bold whitespace-nowrap">
              {strings.thisRun()}
            </th>
            <th scope="col" className="pb-1 text-start font-semibold whitespace-nowrap text-muted">
              {wasTold ? strings.asTold() : strings.withoutIt()}
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ what, yours, story }) => (
            <tr key={what} className="border-t border-line align-baseline">
              <th scope="row" className="py-2.5 pe-3 text-start font-semibold">
                {what}
              </th>
              <td className={`py-2.5 pe-3 font-bold ${yours.isBad ? 'text-lost' : ''}`}>{yours.text}</td>
              <td className={`py-2.5 ${story.isBad ? 'text-lost' : 'text-muted'}`}>{story.text}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  )
}
