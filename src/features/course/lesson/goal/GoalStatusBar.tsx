import { useEffect } from 'react'
import { countWithNoun } from '#lib/format-text.ts'
import { Button } from '#ui/components/Button.tsx'
import { TitledSection } from '#ui/components/TitledSection.tsx'
import { recordScenarioProgress } from '../progress.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { usePlayerState, usePlayerSelector, useWorkspace } from '#ui/state/usePlayer.ts'
import {
  findEditedAttemptIndex,
  showGoalSolutionRun,
  getGoalAttemptStatus,
  startGoalAttempt,
  type GoalAttemptStatus,
} from './attempt.ts'
import { openInspector } from '#ui/state/actions/inspector.ts'
import { switchToRun } from '../counterfactual/original-run.ts'
import { updateLessonState, useIsInExercise, useIsLearnerGoalShown } from '../store.ts'
import { getCurrentGoal, needsStudentId, type GoalWithScenario } from './current-goal.ts'
import { isFaultKind } from '#core/engine/faults/interventions.ts'
import { getMaxSettingChanges } from '#core/checkers/learner-goal.ts'
import type { LearnerGoalSpec } from '#core/engine/scenario/schema.ts'
import { countLearnerEdits } from '#core/checkers/learner-edits.ts'
import { CaptionBox } from '../caption/CaptionBox.tsx'

/** Returns the text of the learner's goal, or `undefined` if the goal is not being shown. */
export function useLearnerGoalText(): string | undefined {
  const task = getCurrentGoal(useWorkspace())
  const isGoalOpen = useIsLearnerGoalShown()
  return isGoalOpen && task ? task.say : undefined
}

/** Shows in one line how the learner's attempt at the goal is going, with buttons such as Hint. */
export function GoalStatusBar() {
  const task = getCurrentGoal(useWorkspace())
  const isInExercise = useIsInExercise()
  if (useLearnerGoalText() === undefined) return null
  return isInExercise && needsStudentId(task) ? <StudentIdPrompt /> : <GoalControls />
}

/** Asks for the id that the student's variant is derived from. The student can close the form to watch the lesson. */
function StudentIdPrompt() {
  const openDrawer = useUiStore((ui) => ui.openDrawer)
  useEffect(() => {
    if (useUiStore.getState().drawer === null) openDrawer('handIn')
  }, [openDrawer])
  return (
    <section aria-label="Goal" className="goal">
      <output>Only a solution of your own variant counts.</output>
      <Button variant="link" className="goal-action font-semibold" onClick={() => openDrawer('handIn')}>
        Open my variant
      </Button>
    </section>
  )
}

export function GoalInspectorSection() {
  const workspace = useWorkspace()
  const goal = useLearnerGoalText()
  const statusText = usePlayerSelector(() => describeStatus(getGoalAttemptStatus(workspace), getCurrentGoal(workspace)))
  return (
    goal && (
      <TitledSection title="Your turn">
        <p className="font-semibold">{goal}</p>
        <p className="mt-1 text-muted">{statusText}</p>
      </TitledSection>
    )
  )
}

const hasReached = (status: GoalAttemptStatus): boolean => status.kind === 'attempt' && status.state === 'reached'

function GoalControls() {
  const workspace = useWorkspace()
  const { origin, isPreset } = workspace
  const task = getCurrentGoal(workspace)
  const { hint, solution, isExercise = false } = task ?? {}
  const { narration, shown, at, canUndo, isPreview } = usePlayerState()
  const ownRun = findEditedAttemptIndex(workspace)
  const status = usePlayerSelector(() => getGoalAttemptStatus(workspace))
  const isReached = hasReached(status)
  useEffect(() => {
    if (isReached && !isPreview && isPreset && !isExercise) recordScenarioProgress(origin.id, { reached: true })
  }, [isReached, isPreview, isPreset, isExercise, origin.id])
  const isSolution = status.kind === 'solution'
  const isInExercise = useIsInExercise()
  const isEdited = status.kind === 'attempt' && !status.isUntouched
  // The projector shows only the goal, because the status names controls on the students' screens.
  if (isExercise && !isInExercise && status.kind === 'attempt' && status.isUntouched) return null
  return (
    <section aria-label="Goal" className="goal">
      <output data-reached={isReached || undefined}>{describeStatus(status, task)}</output>
      {isInExercise && ownRun >= 0 && ownRun !== shown && (
        <Button variant="link" className="goal-action" onClick={() => switchToRun(workspace.player, ownRun)}>
          Back to your run
        </Button>
      )}
      {isInExercise && (at > 0 || isEdited) && (
        <Button variant="link" className="goal-action laptop:hidden" onClick={() => openInspector('evidence')}>
          Show goal
        </Button>
      )}
      {hint && !isReached && !isSolution && (
        <Button
          variant="link"
          className="goal-action"
          onClick={() => updateLessonState(workspace, { isHintOpen: true })}
        >
          Hint
        </Button>
      )}
      {/* After a reload, the student's earlier changes cannot be undone. */}
      {(status.kind !== 'attempt' || (isInExercise && isEdited && !isReached && !canUndo)) && (
        <Button variant="link" className="goal-action" onClick={() => startGoalAttempt(workspace)}>
          {isEdited ? 'Start over' : 'Start'}
        </Button>
      )}
      {solution && !isReached && !isSolution && (
        <Button variant="link" className="goal-action" onClick={() => showGoalSolutionRun(workspace)}>
          Give up
        </Button>
      )}
      {narration === 'none' && (
        <Button
          variant="link"
          className="goal-action"
          onClick={() => {
            updateLessonState(workspace, { wantsNarration: true })
            workspace.player.seekToStart()
          }}
        >
          Play with narration
        </Button>
      )}
      {(isReached || isSolution) && !isExercise && (
        <Button
          variant="link"
          className="goal-action"
          onClick={() => updateLessonState(workspace, { isGoalOpen: false })}
        >
          Close
        </Button>
      )}
    </section>
  )
}

/** Describes whether the learner reached the goal or, until that is known, the changes made and allowed. */
function describeStatus(status: GoalAttemptStatus, task: GoalWithScenario | undefined): string {
  if (status.kind === 'solution') return 'This is a sample solution.'
  if (status.kind === 'none') return ''
  const { state, reason, isUntouched } = status
  const par = task && countSolutionFaults(task)
  if (state === 'reached') return describeGoalReached(status.changeCount.faults, par)
  if (state === 'disallowed') return `This exercise does not allow that change. ${reason}`
  if (state === 'open' || isUntouched) return describeChanges(status, task?.reached, par)
  return `Goal not reached. ${reason}`
}

function describeChanges(
  status: Extract<GoalAttemptStatus, { kind: 'attempt' }>,
  goal: LearnerGoalSpec | undefined,
  par: number | undefined,
): string {
  const { faults, settings } = status.changeCount
  const { faultsMax, may } = goal ?? {}
  const settingsMax = goal ? getMaxSettingChanges(goal) : 0
  const { move = [], alter = [], change = [] } = may ?? {}
  const isMovable = !may || [...move, ...alter, ...change].some(isFaultKind)
  const added =
    faultsMax === undefined
      ? `${countWithNoun(faults, 'fault')} added.`
      : faultsMax === 0 && faults === 0
        ? isMovable
          ? 'You may change the timing of existing faults, but you may not add new ones.'
          : 'You may not add faults.'
        : `Faults added: ${faults} of ${faultsMax}.`
  const isHolding = faults === 0 && goal?.faultKinds?.join() === 'hold'
  return [
    added,
    par !== undefined && faultsMax !== 0 && describeParFaultCount(par),
    isHolding && 'To delay a message, right-click or long-press it and choose Hold.',
    (settingsMax > 0 || settings > 0) && `Settings and safety rules changed: ${settings} of ${settingsMax}.`,
    settingsMax > 0 && settings === 0 && 'You can change settings in the Setup tab.',
  ]
    .filter((part) => part !== false)
    .join(' ')
}

/** Shows the goal's hint in place of the caption until it is dismissed. */
export function GoalHint() {
  const workspace = useWorkspace()
  const isReached = usePlayerSelector(() => hasReached(getGoalAttemptStatus(workspace)))
  // Close the hint, or it would hide the message that the goal is reached.
  useEffect(() => {
    if (isReached) updateLessonState(workspace, { isHintOpen: false })
  }, [isReached, workspace])
  return (
    <CaptionBox
      tone="plain"
      heading="Hint"
      text={getCurrentGoal(workspace)?.hint ?? ''}
      action={
        <Button variant="outline" onClick={() => updateLessonState(workspace, { isHintOpen: false })}>
          Back
        </Button>
      }
    />
  )
}

/**
 * Returns how many faults the author's solution to a goal adds. This is the best known count, not a proven minimum: the
 * soak test fails if it finds a solution with fewer.
 */
export const countSolutionFaults = ({
  solution,
  authored,
}: Pick<GoalWithScenario, 'solution' | 'authored'>): number | undefined =>
  solution && countLearnerEdits({ ...authored, script: solution }, authored).faults

const describeParFaultCount = (par: number): string =>
  par === 0
    ? 'The goal can be reached without adding a fault.'
    : `The goal can be reached with ${countWithNoun(par, 'fault')}.`

export function describeGoalReached(faults: number, par: number | undefined): string {
  if (par === undefined || faults + par === 0) return '✓ Goal reached!'
  if (faults < par) return `✓ Goal reached, and you beat us! Our best solution needs ${countWithNoun(par, 'fault')}.`
  return `✓ Goal reached! ${faults === par ? 'We know of no solution with fewer faults.' : describeParFaultCount(par)}`
}
