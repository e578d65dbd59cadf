import { getUserEditsUpTo } from '../../../core/engine/user-edits.ts'
import { EditCaption } from '../counterfactual/EditCaption.tsx'
import { BigPlayButton } from '../../../ui/timeline/transport/BigPlayButton.tsx'
import { GoalStatus, useGoalText, GoalHint } from '../GoalStatus.tsx'
import { useIsHintOpen } from '../store.ts'
import { strings } from '../strings.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import { usePlayerState, usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import { getCaption } from '../../../view-model/narration/caption.ts'
import { CaptionBox, useScrollToCaption } from './CaptionBox.tsx'
import { useHeldCaption } from './useHeldCaption.ts'
import { ShowFixButton } from '../compare-fix.tsx'

/** The caption at the playhead: the narration or, after a user edit, the effect of that edit. */
export function Caption() {
  const editKey = usePlayerSelector((player) => {
    const at = player.getState().at
    const last = getUserEditsUpTo(player.run().plan, at).at(-1)
    return last && JSON.stringify(last)
  })
  const isHintOpen = useIsHintOpen()
  if (isHintOpen) return <GoalHint />
  // The key remounts on each edit, so that the previous edit's caption is replaced immediately.
  return editKey === undefined ? <NarrationCaption /> : <EditCaption key={editKey} />
}

function NarrationCaption() {
  const caption = usePlayerSelector((player) => getCaption(player.run(), player.getState().moment))
  const { tone, heading, text, detail, isNew } = useHeldCaption(caption)
  useScrollToCaption(undefined)
  const goal = useGoalText()
  const hasStarted = usePlayerState().at > 0
  // In a presentation, the button must match what the next clicker press does.
  const isPresenting = useUi((ui) => ui.theme === 'projector')
  if (goal && !hasStarted) {
    return (
      <CaptionBox tone="plain" heading={strings.yourTurn()} text={goal} action={<BigPlayButton />}>
        <GoalStatus />
      </CaptionBox>
    )
  }
  return (
    <CaptionBox
      action={tone === 'broken' && !isPresenting ? <ShowFixButton /> : <BigPlayButton />}
      tone={tone}
      isNew={isNew}
      heading={heading}
      text={text}
    >
      {detail && <p className="said-why">{detail}</p>}
      <GoalStatus />
    </CaptionBox>
  )
}
