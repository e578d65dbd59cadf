import { useEffect, useState } from 'react'
import { isEndlessRun } from '../../../../core/engine/run/extension.ts'
import { usesManualDelivery } from '../../../../core/engine/network/scheduler-moves.ts'
import { getUserEditsUpTo } from '../../../../core/engine/scenario/user-edits.ts'
import { lazyComponent } from '../../../../ui/components/lazy-component.tsx'
import { BigPlayButton } from '../../../../ui/timeline/transport/BigPlayButton.tsx'
import { GoalStatusBar, useLearnerGoalText, GoalHint } from '../goal/GoalStatusBar.tsx'
import { getCurrentGoal } from '../goal/current-goal.ts'
import { useIsGoalHintOpen } from '../store.ts'
import { useUiStore } from '../../../../ui/state/ui-store.ts'
import { usePlayerState, usePlayerSelector, useSandboxSlug, useWorkspace } from '../../../../ui/state/usePlayer.ts'
import { getPlayerCaption } from '../../../../view-model/narration/playback-caption.ts'
import { CaptionBox, useScrollToCaption } from './CaptionBox.tsx'
import { ShowFixButton } from '../ShowFixButton.tsx'

const EditEffectCaption = lazyComponent(() => import('../counterfactual/EditEffectCaption.tsx'), 'EditEffectCaption')

/** The caption at the playhead: the narration or, after a user edit, the effect of that edit. */
export function Caption() {
  const editKey = usePlayerSelector((player) => {
    // A sandbox has no original run to compare with, and a manual schedule no longer fits if one move is left out.
    if (isEndlessRun(player.run().plan) || usesManualDelivery(player.run().plan.scenario)) return undefined
    const at = player.getState().at
    const last = getUserEditsUpTo(player.run().plan, at).at(-1)
    return last && JSON.stringify(last)
  })
  const isSandbox = useSandboxSlug() !== undefined
  useEffect(() => (isSandbox ? undefined : EditEffectCaption.load()), [isSandbox])
  const isHintOpen = useIsGoalHintOpen()
  if (isHintOpen) return <GoalHint />
  // The key remounts on each edit, so that the previous edit's caption is replaced immediately.
  return editKey === undefined ? (
    <NarrationCaption />
  ) : (
    <EditEffectCaption key={editKey} fallback={<NarrationCaption />} />
  )
}

function NarrationCaption() {
  const { status, at } = usePlayerState()
  const { tone, heading, text, detail } = usePlayerSelector(getPlayerCaption)
  // Only a caption that appears during playback is animated.
  const [pausedText, setPausedText] = useState(text)
  if (status !== 'playing' && text !== pausedText) setPausedText(text)
  useScrollToCaption(undefined)
  const goal = useLearnerGoalText()
  const startsAt = getCurrentGoal(useWorkspace())?.startsAt ?? 0
  const hasStarted = at > startsAt
  // In a presentation, the button must match what the next clicker press does.
  const isPresenting = useUiStore((ui) => ui.theme === 'projector')
  if (goal && !hasStarted) {
    return (
      <CaptionBox tone="plain" heading="Your turn" text={goal} action={<BigPlayButton />}>
        <GoalStatusBar />
      </CaptionBox>
    )
  }
  return (
    <CaptionBox
      action={tone === 'broken' && !isPresenting ? <ShowFixButton /> : <BigPlayButton />}
      tone={tone}
      isNew={text !== pausedText}
      heading={heading}
      text={text}
    >
      {detail && <p className="caption-detail">{detail}</p>}
      <GoalStatusBar />
    </CaptionBox>
  )
}
