import { useEffect, useState } from 'react'
import type { Player } from '#runtime/player/player.ts'
import { getUserPausePoints } from '#runtime/player/pause-points.ts'
import { getPlacedFault } from '#runtime/player/session.ts'
import { isEndlessRun } from '#core/engine/run/extension.ts'
import { usesManualDelivery } from '#core/engine/network/scheduler-moves.ts'
import { getUserEditsUpTo, isUneditedRun } from '#core/engine/scenario/user-edits.ts'
import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { BigPlayButton } from '#ui/timeline/transport/BigPlayButton.tsx'
import { GoalStatusBar, useLearnerGoalText, GoalHint } from '../goal/GoalStatusBar.tsx'
import { getCurrentGoal } from '../goal/current-goal.ts'
import { useIsGoalHintOpen } from '../store.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { usePlayer, usePlayerState, usePlayerSelector, useSandboxSlug, useWorkspace } from '#ui/state/usePlayer.ts'
import { findExplainedEdit, type ExplainedEdit, getExplainedPlan } from '#view-model/results/explained-edit.ts'
import { getPlayerCaption } from '#view-model/narration/playback-caption.ts'
import { CaptionBox, useScrollToCaption } from './CaptionBox.tsx'
import { ShowFixButton } from '../ShowFixButton.tsx'
import { isOutcomeHidden } from '#runtime/player/spoilers.ts'

const loadEffectCaptions = () => import('../result/EditEffectCaption.tsx')
const EditEffectCaption = lazyComponent(loadEffectCaptions, 'EditEffectCaption')
const DemoResultCaption = lazyComponent(loadEffectCaptions, 'DemoResultCaption')
const ResultCaption = lazyComponent(() => import('../result/ResultCaption.tsx'), 'ResultCaption')

/** The caption at the playhead: the narration or, after a user edit, the effect of that edit. */
export function Caption() {
  const editKey = usePlayerSelector(findEditKey)
  const explained = usePlayerSelector(findSandboxEdit)
  const isDemoOver = usePlayerSelector(isScenarioDemoOver)
  // The key remounts on each edit, so that the previous caption is replaced at once. A drag is one edit.
  const [key, setKey] = useState(editKey)
  const isPlaced = usePlayer().session().placed !== null
  if (key !== editKey && !isPlaced) setKey(editKey)

  const isSandbox = useSandboxSlug() !== undefined
  useEffect(() => (isSandbox ? undefined : EditEffectCaption.load()), [isSandbox])
  const { isPreview } = usePlayerState()
  const isHintOpen = useIsGoalHintOpen()
  if (isHintOpen) return <GoalHint />

  const narration = <NarrationCaption />
  if (explained) return <ResultCaption {...explained} fallback={narration} />

  // A dragged fault may pass its original place.
  const isEdited = editKey !== undefined || (isPreview && !isSandbox)
  if (isEdited) return <EditEffectCaption key={key} fallback={narration} />
  return isDemoOver ? <DemoResultCaption fallback={narration}>{narration}</DemoResultCaption> : narration
}

function isScenarioDemoOver(player: Player): boolean {
  const { plan } = player.run()
  if (isEndlessRun(plan) || usesManualDelivery(plan.scenario)) return false
  return player.getState().at >= plan.endsAt && getUserPausePoints(plan).length > 0 && !isOutcomeHidden(player)
}

/** Identifies the user's last edit of a scenario up to the playhead. */
function findEditKey(player: Player): string | undefined {
  const { plan } = player.run()
  // A manual schedule no longer fits if one move is left out.
  if (isEndlessRun(plan) || usesManualDelivery(plan.scenario)) return undefined
  return JSON.stringify(getUserEditsUpTo(plan, player.getState().at).at(-1))
}

function findSandboxEdit(player: Player): ExplainedEdit | undefined {
  const { plan } = player.run()
  if (!isEndlessRun(plan)) return undefined

  // A result would give away the answer to a demo's question.
  if (isUneditedRun(plan) && isOutcomeHidden(player)) return undefined

  const placedAt = getPlacedFault(player.session())?.at
  return findExplainedEdit(player.run(), player.getState().at, placedAt, getExplainedPlan(plan))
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
  const isPresenting = useUiStore((ui) => ui.isPresenting)
  if (goal && !hasStarted) {
    return (
      <CaptionBox tone="plain" heading="Your turn" text={goal} action={<BigPlayButton />}>
        <GoalStatusBar />
      </CaptionBox>
    )
  }
  return (
    <CaptionBox
      action={tone === 'broken' && !isPresenting && !goal ? <ShowFixButton /> : <BigPlayButton />}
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
