import { useEffect, useState, type ReactNode } from 'react'
import { findLastEdit, getEditTime, hasExactlyOneEdit } from '#core/engine/scenario/user-edits.ts'
import { isFault } from '#core/engine/faults/interventions.ts'
import { resultLabels } from '#core/engine/protocol/results.ts'
import type { PausePoint } from '#core/engine/scenario/schema.ts'
import { getLeadershipIntervalsUpTo } from '#view-model/narration/visible-state.ts'
import { stripSpoilers, describeFinding } from '#view-model/narration/counterfactual/text/finding.ts'
import type { CounterfactualFinding } from '#view-model/narration/counterfactual/claims.ts'
import { isEditEffectStillTrue, refreshEditEffectCounts } from '#view-model/narration/counterfactual/revalidation.ts'
import type { Player } from '#runtime/player/player.ts'
import { getPlacedFault, simulateToTime } from '#runtime/player/session.ts'
import { getUnansweredQuestions } from '#runtime/player/pause-points.ts'
import { getStageCaption, type StageCaption } from '#view-model/narration/caption.ts'
import { BigPlayButton } from '#ui/timeline/transport/BigPlayButton.tsx'
import { CaptionBox } from '../caption/CaptionBox.tsx'
import { MIN_CAPTION_MS, useHeldEffect } from './useHeldEffect.ts'
import { getGoalAttemptStatus } from '../goal/attempt.ts'
import { GoalStatusBar, useLearnerGoalText } from '../goal/GoalStatusBar.tsx'
import { askAdHocQuestion, useAdHocFeedback } from '../ad-hoc-question.ts'
import { Button } from '#ui/components/Button.tsx'
import { classifyFinding } from '#view-model/results/classification.ts'
import { getRunVerdictSummary, getViolatedProperties } from '#view-model/narration/verdict-summary.ts'
import { usePlayer, usePlayerState, usePlayerSelector, useWorkspace } from '#ui/state/usePlayer.ts'
import type { Run } from '#runtime/run.ts'
import { findDemoResult } from './demo-result.ts'
import { buildEffectCaption, editHasEffect } from './effect-caption.ts'
import { describeEditWithDuration } from '#view-model/narration/user-edit.ts'
import {
  askForPrediction,
  describePredictionOutcome,
  canAskForPrediction,
  describeAnswerCorrectness,
  usePredictionStore,
} from './prediction.ts'
import { playOriginalFromFirstEdit } from './original-run.ts'
import { interventionIcons } from '#ui/timeline/lanes/intervention-icons.ts'
import { useLastEditCounterfactual, useLatestCounterfactual } from '#ui/timeline/useCounterfactual.ts'

/**
 * Returns the comparison to describe, and a function that returns its run and moment. While a fault is dragged, that is
 * the last step whose result is known, so that the text does not switch between the result and the narration.
 */
function useDescribedRun() {
  const player = usePlayer()
  const current = useLastEditCounterfactual()
  const latest = useLatestCounterfactual()
  const isPlaced = getPlacedFault(player.session()) !== undefined
  const isBehind = isPlaced && latest?.run !== player.run()
  const previous = isPlaced && !current ? latest : undefined

  const getShown = () => previous ?? { run: player.run(), moment: player.getState().moment }
  const placedAt = previous ? previous.placedAt : player.session().placed?.at
  return { comparison: current ?? previous?.comparison, getShown, placedAt, isBehind, isWaiting: isPlaced && !latest }
}

export function EditEffectCaption() {
  const player = usePlayer()
  const state = usePlayerState()
  const { comparison, getShown, placedAt, isBehind, isWaiting } = useDescribedRun()
  const { run, moment } = getShown()
  const { plan } = run
  const caption = usePlayerSelector(() => getStageCaption(getShown().run, getShown().moment))
  // If the edit was made during playback, delay the caption so that the stage shows the effect first.
  const [mountedWhilePlaying] = useState(() => state.status === 'playing')
  const refreshed = usePlayerSelector(
    () => comparison && refreshEditEffectCounts(comparison.finding, run, getShown().moment),
  )
  const isOutdated = usePlayerSelector(() => refreshed && !isBehind && !staysTrueUntilRead(refreshed, player))
  const leaders = usePlayerSelector(() => getLeadershipIntervalsUpTo(run, getShown().moment).at(-1)?.leaders)
  const isCutShort = comparison?.isCutShort === true
  const isOver = moment.at >= plan.endsAt && !isCutShort
  const finding = isOutdated || !refreshed ? undefined : { ...refreshed, ...(isCutShort && { isOpen: true as const }) }
  const [question] = getUnansweredQuestions(plan, player.session())
  // Hide the parts of the finding that would reveal the answer to the pending question.
  const shown = finding && question ? stripSpoilers(finding) : finding
  const lastEdit = findLastEdit(plan, moment.at, placedAt)
  const { prediction } = usePredictionStore()
  const predictionText = usePlayerSelector(() => (prediction ? describePredictionOutcome(prediction, player) : ''))
  const answerText = useAdHocFeedback()
  const workspace = useWorkspace()
  const isShared = lastEdit !== undefined && workspace.sharedScript?.includes(lastEdit.intervention) === true
  const hasGoal = useLearnerGoalText() !== undefined
  const isGoalReached = usePlayerSelector(() => {
    const status = hasGoal && getGoalAttemptStatus(workspace)
    return status && status.kind === 'attempt' && status.state === 'reached'
  })
  const hasViolationSinceEdit = () =>
    getRunVerdictSummary(run, getShown().moment).violated.some(
      ({ since = 0 }) => since > (lastEdit ? getEditTime(lastEdit) : 0),
    )
  const hasNewViolation = usePlayerSelector(hasViolationSinceEdit)
  const latest = buildEffectCaption({
    editText: lastEdit ? describeEditWithDuration(lastEdit, run, moment, isShared) : 'This is the original run.',
    finding,
    findingText: shown && describeFinding(shown, plan, isOver),
    caption,
    isOnlyEdit: hasExactlyOneEdit(plan, moment.at),
    hasNewViolation: hasNewViolation && !isWaiting,
    isCutShort,
    isMove: lastEdit?.replaced !== undefined,
    hasQuestion: question !== undefined,
    hasGoal,
    isGoalReached,
    outcomes: [predictionText, answerText],
  })
  const result = usePlayerSelector(() => {
    if (!shown || !lastEdit || lastEdit.isRemoved || !isFault(lastEdit.intervention)) return undefined
    // A moved fault is compared with its original, so no difference does not mean that it is tolerated.
    if (lastEdit.replaced && shown.effect === 'nothing') return undefined
    const violated = getViolatedProperties(run, getShown().moment).map(({ check }) => check)
    return classifyFinding(shown, violated, isOver)
  })
  const model = useHeldEffect(
    { ...latest, finding, result },
    (previous) => {
      const isStillTrue = !previous.finding || isEditEffectStillTrue(previous.finding, run, getShown().moment)
      return isStillTrue && (previous.tone === 'broken' ? hasViolationSinceEdit() : editHasEffect(previous.finding))
    },
    leaders?.join(),
    latest.tone === 'broken' || editHasEffect(finding),
  )
  const isBroken = model.tone === 'broken'
  const offered = model.offersQuestion ? question : undefined
  return (
    <CaptionBox
      tone={model.tone}
      isStale={isBehind}
      isNew={isBroken ? model.isNew : mountedWhilePlaying}
      editIcon={
        isBroken || !lastEdit ? undefined : lastEdit.isRemoved ? 'undo' : interventionIcons[lastEdit.intervention.do]
      }
      heading={model.heading || (model.result && resultLabels[model.result])}
      result={model.result}
      text={model.text}
      action={<UndoButtons hasGoal={hasGoal} />}
    >
      {model.detail || offered ? (
        <p className="caption-detail">
          {offered ? [model.detail, 'What would happen without that?'].filter(Boolean).join(' ') : model.detail}
          {offered && <QuestionLinks stop={offered} />}
        </p>
      ) : (
        !hasGoal && <PredictionPrompt />
      )}
      {hasGoal && <GoalStatusBar hasUndo />}
    </CaptionBox>
  )
}

/** The last caption of a demo that was made from a scenario. Shows `children` while there is no result. */
export function DemoResultCaption({ children }: { children?: ReactNode }) {
  const workspace = useWorkspace()
  usePlayerState()
  const run = workspace.player.run()
  const [found, setFound] = useState<{ run: Run; caption: StageCaption | undefined }>()

  useEffect(() => {
    let isCurrent = true
    // A run that cannot be compared keeps its narration.
    findDemoResult(workspace)
      .then((caption) => isCurrent && setFound({ run, caption }))
      .catch(() => undefined)
    return () => void (isCurrent = false)
  }, [workspace, run])

  if (found?.run !== run || !found.caption) return children
  const { tone, heading, text, detail } = found.caption
  return (
    <CaptionBox tone={tone} heading={heading} text={text} action={<BigPlayButton />}>
      {detail && <p className="caption-detail">{detail}</p>}
      <GoalStatusBar />
    </CaptionBox>
  )
}

/** Returns true if a claim about an edit's effect is true now, and stays true long enough to be read. */
function staysTrueUntilRead(finding: CounterfactualFinding, player: Player): boolean {
  const run = player.run()
  const { status, at, moment, speed } = player.getState()
  if (status !== 'playing' || !isEditEffectStillTrue(finding, run, moment))
    return isEditEffectStillTrue(finding, run, moment)
  const { pace, endsAt } = run.plan
  const later = simulateToTime(run.timeline, Math.min(at + Math.round(pace * speed * MIN_CAPTION_MS), endsAt))
  return isEditEffectStillTrue(refreshEditEffectCounts(finding, run, later), run, later)
}

/** Invites the learner to predict the effect of their edit, or shows the prediction they made. */
function PredictionPrompt() {
  const player = usePlayer()
  const { prediction } = usePredictionStore()
  const isOpen = usePlayerSelector(canAskForPrediction)
  if (prediction?.run === player.run())
    return <p className="caption-detail">{`Your prediction: “${prediction.answer}”.`}</p>
  return (
    isOpen && (
      <Button variant="link" className="caption-link" onClick={() => askForPrediction(player)}>
        What will happen?
      </Button>
    )
  )
}

/** A goal has Start over instead of Reset. */
function UndoButtons({ hasGoal }: { hasGoal: boolean }) {
  const workspace = useWorkspace()
  const { player } = workspace
  const { canUndo, at } = usePlayerState()
  // At time 0 there is no earlier point to return to.
  const hasStarted = at > 0
  return (
    <>
      <BigPlayButton />
      {canUndo && (
        <Button variant={hasStarted ? 'filled' : 'outline'} className="rounded-pill" onClick={() => player.undo()}>
          Undo <span className="text-13 opacity-70 max-tablet:hidden">U</span>
        </Button>
      )}
      {!hasGoal && (hasStarted || !canUndo) && (
        <Button variant="outline" className="play-original" onClick={() => playOriginalFromFirstEdit(workspace)}>
          Reset
        </Button>
      )}
    </>
  )
}

/** Buttons to answer or skip the lesson's question, whose answer a comparison with the unedited run would reveal. */
function QuestionLinks({ stop }: { stop: PausePoint }) {
  const player = usePlayer()
  const ask = () =>
    askAdHocQuestion(player, {
      question: stop.ask ?? '',
      subtitle: 'In the original run, without your change',
      options: (stop.options ?? []).map(({ say }) => say),
      onAnswer(answer) {
        player.answerAuthored(stop, answer)
        return describeAnswerCorrectness(stop, answer)
      },
    })
  return (
    <>
      {' '}
      <Button variant="link" className="caption-link" onClick={ask}>
        Make a prediction
      </Button>{' '}
      <Button variant="link" className="caption-link" onClick={() => player.answerAuthored(stop, 'skip')}>
        Just show me
      </Button>
    </>
  )
}
