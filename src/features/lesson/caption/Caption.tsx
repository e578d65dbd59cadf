import { getUserEditsUpTo } from '../../../core/engine/user-edits.ts'
import { Changed } from '../counterfactual/Changed.tsx'
import { BigPlayButton } from '../../../ui/timeline/transport/BigPlayButton.tsx'
import { GoalLine, useGoal, Hint } from '../GoalLine.tsx'
import { useHasHint } from '../store.ts'
import { strings } from '../strings.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import { usePlayerState, usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import { getCaption } from '../../../view-model/narration/caption.ts'
import { CaptionBox, useInView } from './CaptionBox.tsx'
import { useSteady } from './useSteady.ts'
import { SeeTheFix } from '../fix.tsx'

/** What is the case at the playhead; in a run that somebody has acted upon, what that has changed. */
export function Caption() {
  const act = usePlayerSelector((player) => {
    const at = player.getState().at
    const last = getUserEditsUpTo(player.run().plan, at).at(-1)
    return last && JSON.stringify(last)
  })
  const hasHint = useHasHint()
  if (hasHint) return <Hint />
  // What was said of the act before need not be read to its end.
  return act === undefined ? <Happening /> : <Changed key={act} />
}

function Happening() {
  const now = usePlayerSelector((player) => getCaption(player.run(), player.getState().moment))
  const { tone, heading: over, text, detail, isNew } = useSteady(now)
  useInView(undefined)
  const goal = useGoal()
  const isBegun = usePlayerState().at > 0
  // In a hall what stands there is what the next press brings.
  const isTold = useUi((ui) => ui.theme === 'projector')
  if (goal && !isBegun) {
    return (
      <CaptionBox tone="plain" over={strings.yourTurn()} text={goal} action={<BigPlayButton />}>
        <GoalLine />
      </CaptionBox>
    )
  }
  return (
    <CaptionBox
      action={tone === 'broken' && !isTold ? <SeeTheFix /> : <BigPlayButton />}
      tone={tone}
      isNew={isNew}
      over={over}
      text={text}
    >
      {detail && <p className="said-why">{detail}</p>}
      <GoalLine />
    </CaptionBox>
  )
}
