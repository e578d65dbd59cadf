import { getUserEditsUpTo } from '#core/engine/scenario/user-edits.ts'
import { msToMicros } from '#core/engine/protocol.ts'
import { describeFinding } from '#view-model/narration/counterfactual/text/finding.ts'
import { getUnansweredQuestions } from '#runtime/player/pause-points.ts'
import { usePerEditCounterfactuals } from '#ui/timeline/useCounterfactual.ts'
import { TitledSection } from '#ui/components/TitledSection.tsx'
import { usePlayerState, usePlayerSelector, useWorkspace } from '#ui/state/usePlayer.ts'
import { describeEditWithDuration } from '#view-model/narration/user-edit.ts'
import { SeekableEventList } from './SeekableEventList.tsx'

/** With several user edits, shows the effect of each one by comparing with the same run without that edit. */
export function EditEffects() {
  const hasSeveralEdits = usePlayerSelector(
    (player) => getUserEditsUpTo(player.run().plan, player.getState().at).length > 1,
  )
  return hasSeveralEdits && <EffectList />
}

function EffectList() {
  const { player, sharedScript } = useWorkspace()
  const { moment } = usePlayerState()
  const findings = usePerEditCounterfactuals()
  const run = player.run()
  const { plan } = run
  // A counterfactual could reveal the answer to a pending question.
  if (findings.length === 0 || getUnansweredQuestions(plan, player.session()).length > 0) return null
  const edits = getUserEditsUpTo(plan, moment.at)
  const moments = findings.flatMap((finding, index) => {
    const edit = edits[index]
    if (!edit) return []
    const at = msToMicros(edit.intervention.atMs)
    const { now, without } = describeFinding(finding, plan, moment.at >= plan.endsAt)
    const description = describeEditWithDuration(edit, run, moment, sharedScript?.includes(edit.intervention) === true)
    return [
      {
        key: `${index} ${at}`,
        at,
        text: [description, now, without].filter(Boolean).join(' '),
      },
    ]
  })
  return (
    <TitledSection title="Effect of each change on its own">
      <SeekableEventList moments={moments} />
    </TitledSection>
  )
}
