import { getUserEditsUpTo } from '../../../core/engine/user-edits.ts'
import { msToMicros } from '../../../core/engine/protocol.ts'
import { describeFinding } from '../../../view-model/narration/counterfactual/describe-finding.ts'
import { getUnansweredQuestions } from '../../../runtime/player/stops.ts'
import { useEditEffects } from '../../../ui/timeline/counterfactual/useCounterfactual.ts'
import { Section } from '../../../ui/components/Section.tsx'
import { usePlayerState, usePlayerSelector, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { describeEditWithDuration } from '../../../view-model/narration/counterfactual/describe-action.ts'
import { Moments } from './Moments.tsx'
import { strings } from './strings.ts'

/** Where several acts have met: which of them did it. Each is compared with the same run without it. */
export function PerActionEffects() {
  const areSeveral = usePlayerSelector((player) => getUserEditsUpTo(player.run().plan, player.getState().at).length > 1)
  return areSeveral && <Acts />
}

function Acts() {
  const { player, sharedScript: sent } = useWorkspace()
  const { moment } = usePlayerState()
  const findings = useEditEffects()
  const run = player.run()
  const { plan } = run
  // What would be without an act may be what is still asked.
  if (findings.length === 0 || getUnansweredQuestions(plan, player.session()).length > 0) return null
  const acts = getUserEditsUpTo(plan, moment.at)
  const moments = findings.flatMap((finding, place) => {
    const act = acts[place]
    if (!act) return []
    const at = msToMicros(act.intervention.atMs)
    const { now, without } = describeFinding(finding, plan, moment.at >= plan.endsAt)
    const did = describeEditWithDuration(act, run, moment, sent?.includes(act.intervention) === true)
    return [
      {
        key: `${place} ${at}`,
        at,
        words: [did, now, without].filter(Boolean).join(' '),
      },
    ]
  })
  return (
    <Section title={strings.eachAct()}>
      <Moments moments={moments} />
    </Section>
  )
}
