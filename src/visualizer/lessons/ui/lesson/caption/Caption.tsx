import { useState } from 'react'
import type { PlayerStatus } from '#visualizer/player/core.ts'
import { findResultAhead } from '#visualizer/player/step-navigation.ts'
import { BigPlayButton } from '#visualizer/timeline/ui/transport/BigPlayButton.tsx'
import { GoalStatusBar, useLearnerGoalText, GoalHint } from '../goal/GoalStatusBar.tsx'
import { describeOpenPrediction } from '../answer-callout.ts'
import { GoalCaption } from '../goal/GoalCaption.tsx'
import { getGoalAttemptStatus, hasReached, isSampleSolution } from '../goal/attempt.ts'
import type { Workspace } from '#visualizer/player/ui/state/workspace.ts'
import { getCurrentGoal } from '../goal/current-goal.ts'
import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import { useHighlight } from '#visualizer/player/ui/state/useHighlight.ts'
import { buildNarration } from '../result/headline.ts'
import { CaptionBox, useScrollToCaption } from './CaptionBox.tsx'
import { findCaptionEdit } from '../result/caption-edit.ts'
import { ReachedCaption, ResultCaption, type CaptionProps } from '../result/ResultCaption.tsx'
import { SkipButton } from '../result/StepButtons.tsx'
import { ShowFixButton } from '../ShowFixButton.tsx'
import {
  usePlayer,
  usePlayerState,
  usePlayerSelector,
  useWorkspace,
  useOpenRun,
} from '#visualizer/player/ui/state/usePlayer.ts'

/** The caption at the playhead: the narration or, after a user edit, the result of that edit. */
export function Caption(props: CaptionProps) {
  const workspace = useWorkspace()
  const explained = usePlayerSelector(() => findCaptionEdit(workspace))
  const isHintOpen = useOpenRun('isHintOpen')
  const hasGoal = useLearnerGoalText() !== undefined
  const { status, isPreview } = usePlayerState()
  const isSolved = usePlayerSelector(() => hasGoal && !isPreview && solvesGoal(workspace))
  if (isHintOpen) return <GoalHint />

  const narration = <NarrationCaption />
  // The result at the playhead, such as “No effect yet”, could contradict the verdict about the whole run.
  if (isSolved) return status === 'playing' ? narration : <ReachedCaption />
  return explained ? <ResultCaption {...explained} {...props} /> : narration
}

/** Returns true if the attempt reaches the goal, or if the sample solution has played to its end. */
function solvesGoal(workspace: Workspace): boolean {
  const { player } = workspace
  const status = getGoalAttemptStatus(workspace)
  if (status.kind !== 'solution') return hasReached(status)

  return player.getState().status === 'ended' && isSampleSolution(player.run())
}

function NarrationCaption() {
  // Choosing a limit changes the result, but not the player.
  useHighlight(usePlayer())
  const { status, at } = usePlayerState()
  const { tone, heading, text, detail, headline } = usePlayerSelector(buildNarration)
  const hasResultAhead = usePlayerSelector((player) => findResultAhead(player) !== undefined)
  const prediction = usePlayerSelector(describeOpenPrediction)
  const isNew = useIsNewText(text, status)
  useScrollToCaption(undefined)

  const goal = useLearnerGoalText()
  const startsAt = getCurrentGoal(useWorkspace())?.startsAt ?? 0
  const isPresenting = useUiStore((ui) => ui.isPresenting)

  if (goal && at <= startsAt) return <GoalCaption text={goal} />

  // In a presentation, the button must match what the next clicker press does.
  const offersFix = tone === 'broken' && !isPresenting && !goal
  return (
    <CaptionBox
      action={offersFix ? <ShowFixButton /> : <BigPlayButton />}
      tone={tone}
      isNew={isNew}
      heading={
        (heading || prediction || hasResultAhead) && (
          <>
            {heading || prediction} <SkipButton />
          </>
        )
      }
      headline={headline}
      text={text}
    >
      {detail && <p className="caption-detail">{detail}</p>}
      <GoalStatusBar />
    </CaptionBox>
  )
}

/** Returns true for a text that appeared during playback. Only such a caption is animated. */
function useIsNewText(text: string, status: PlayerStatus): boolean {
  const [pausedText, setPausedText] = useState(text)
  if (status !== 'playing' && text !== pausedText) setPausedText(text)
  return text !== pausedText
}
