import { useEffect, useState } from 'react'
import { isFaultOrRepair } from '../../../../core/engine/faults/interventions.ts'
import type { Player } from '../../../../runtime/player/player.ts'
import { isEndlessRun } from '../../../../core/engine/run/extension.ts'
import { usesManualDelivery } from '../../../../core/engine/network/scheduler-moves.ts'
import { getUserEditsUpTo } from '../../../../core/engine/scenario/user-edits.ts'
import { lazyComponent } from '../../../../ui/components/lazy-component.tsx'
import { BigPlayButton } from '../../../../ui/timeline/transport/BigPlayButton.tsx'
import { GoalStatusBar, useLearnerGoalText, GoalHint } from '../goal/GoalStatusBar.tsx'
import { getCurrentGoal } from '../goal/current-goal.ts'
import { useIsGoalHintOpen } from '../store.ts'
import { useUiStore } from '../../../../ui/state/ui-store.ts'
import {
  usePlayer,
  usePlayerState,
  usePlayerSelector,
  useSandboxSlug,
  useWorkspace,
} from '../../../../ui/state/usePlayer.ts'
import { getPlayerCaption } from '../../../../view-model/narration/playback-caption.ts'
import { CaptionBox, useScrollToCaption } from './CaptionBox.tsx'
import { ShowFixButton } from '../ShowFixButton.tsx'

const EditEffectCaption = lazyComponent(() => import('../counterfactual/EditEffectCaption.tsx'), 'EditEffectCaption')
const ResultCaption = lazyComponent(() => import('../counterfactual/ResultCaption.tsx'), 'ResultCaption')

/** The caption at the playhead: the narration or, after a user edit, the effect of that edit. */
export function Caption() {
  const edit = usePlayerSelector(findExplainedEdit)
  // A drag is one edit, wherever its fault is.
  const [key, setKey] = useState(edit?.key)
  const isPlaced = usePlayer().session().placed !== null
  if (key !== edit?.key && !isPlaced) setKey(edit?.key)
  const isSandbox = useSandboxSlug() !== undefined
  useEffect(() => (isSandbox ? undefined : EditEffectCaption.load()), [isSandbox])
  const isHintOpen = useIsGoalHintOpen()
  if (isHintOpen) return <GoalHint />
  if (!edit) return <NarrationCaption />
  // The key remounts on each edit, so that the previous edit's caption is replaced immediately.
  return isSandbox ? (
    <ResultCaption editIndex={edit.index} fallback={<NarrationCaption />} />
  ) : (
    <EditEffectCaption key={key} fallback={<NarrationCaption />} />
  )
}

/** Returns the user's last edit up to the playhead. In a sandbox, requests follow a fault, so it is the last fault or repair. */
function findExplainedEdit(player: Player) {
  const { plan } = player.run()
  const isSandbox = isEndlessRun(plan)
  // A manual schedule no longer fits if one move is left out.
  if (!isSandbox && usesManualDelivery(plan.scenario)) return undefined

  const edits = getUserEditsUpTo(plan, player.getState().at)
  const index = edits.findLastIndex(
    ({ intervention, isRemoved }) => !isSandbox || (!isRemoved && isFaultOrRepair(intervention)),
  )
  return index < 0 ? undefined : { index, key: JSON.stringify(edits[index]) }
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
