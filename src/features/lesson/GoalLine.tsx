import { useEffect } from 'react'
import { translate } from '../../lib/i18n.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Section } from '../../ui/components/Section.tsx'
import { note } from './progress/store.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { usePlayerState, usePlayerSelector, useWorkspace } from '../../ui/state/usePlayer.ts'
import { showSolution, standingOf, tryIt, type Attempt } from './attempt.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { placesIn, showAt } from './counterfactual/story.ts'
import { choose, useIsInExercise, useIsTrying } from './store.ts'
import { parOf, parText, reachedText } from './par.ts'
import { taskOf, type Task } from './task.ts'
import { strings } from './strings.ts'
import { isFaultKind } from '../../core/engine/interventions.ts'
import { getMaxSettings } from '../../core/checkers/goal.ts'
import type { GoalSpec } from '../../core/engine/scenario.ts'
import { CaptionBox } from './caption/CaptionBox.tsx'

/** What the learner is to bring about, if they are trying to. */
export function useGoal(): string | undefined {
  const task = taskOf(useWorkspace())
  const isTrying = useIsTrying()
  return isTrying && task ? translate(task.say) : undefined
}

/** How the learner stands, in one line beside the sentence; the goal itself is in the panel. */
export function GoalLine() {
  return useGoal() === undefined ? null : <Goal />
}

/** The goal in full, and what is not yet as it should be. */
export function GoalInFull() {
  const work = useWorkspace()
  const goal = useGoal()
  const state = usePlayerSelector(() => stateText(standingOf(work), taskOf(work)))
  return (
    goal && (
      <Section title={strings.yourTurn()}>
        <p className="font-semibold">{goal}</p>
        <p className="mt-1 text-muted">{state}</p>
      </Section>
    )
  )
}

const hasReached = (standing: Attempt): boolean => standing.kind === 'attempt' && standing.state === 'reached'

/** Opens the form for the student's own run, also while the original run is shown. */
function openHandIn(work: Workspace): void {
  const { other } = placesIn(work)
  if (other !== undefined && other !== work.player.getState().shown) showAt(work.player, other)
  useUi.getState().openDrawer('handIn')
}

function Goal() {
  const work = useWorkspace()
  const { origin, isPreset } = work
  const task = taskOf(work)
  const { hint, solution, isExercise = false } = task ?? {}
  const { narration } = usePlayerState()
  const standing = usePlayerSelector(() => standingOf(work))
  const isReached = hasReached(standing)
  useEffect(() => {
    if (isReached && isPreset && !isExercise) note(origin.id, { reached: true })
  }, [isReached, isPreset, isExercise, origin.id])
  const isSolution = standing.kind === 'solution'
  const isInExercise = useIsInExercise()
  return (
    <section aria-label={strings.goal()} className="goal">
      <output data-reached={isReached || undefined}>{stateText(standing, task)}</output>
      {isExercise && (
        <Button variant="link" className="goal-act font-semibold" onClick={() => openHandIn(work)}>
          {strings.handIn()}
        </Button>
      )}
      {hint && !isReached && !isSolution && (
        <Button variant="link" className="goal-act" onClick={() => choose(work, { hasHint: true })}>
          {strings.hint()}
        </Button>
      )}
      {standing.kind !== 'attempt' && (
        <Button variant="link" className="goal-act" onClick={() => tryIt(work)}>
          {strings.begin()}
        </Button>
      )}
      {solution && !isReached && !isSolution && (
        <Button variant="link" className="goal-act" onClick={() => showSolution(work)}>
          {strings.giveUp()}
        </Button>
      )}
      {narration === 'none' && (
        <Button
          variant="link"
          className="goal-act"
          onClick={() => {
            choose(work, { isTold: true })
            work.player.seekToStart()
          }}
        >
          {strings.tellMe()}
        </Button>
      )}
      {(isReached || isSolution) && !isInExercise && (
        <Button variant="link" className="goal-act" onClick={() => choose(work, { isTrying: false })}>
          {strings.done()}
        </Button>
      )}
    </section>
  )
}

/** How the learner stands: what has been changed, of what may be, until it is decided. */
function stateText(standing: Attempt, task: Task | undefined): string {
  if (standing.kind === 'solution') return strings.isSolution()
  if (standing.kind === 'none') return ''
  const { state, why, isUntouched } = standing
  const par = task && parOf(task)
  if (state === 'reached') return reachedText(standing.effort.faults, par)
  if (state === 'tooMuch') return strings.tooMuch({ why })
  if (state === 'open' || isUntouched) return effortText(standing, task?.reached, par)
  return strings.isMissed({ why })
}

function effortText(
  standing: Extract<Attempt, { kind: 'attempt' }>,
  goal: GoalSpec | undefined,
  par: number | undefined,
): string {
  const { faults, settings } = standing.effort
  const { faultsMax, may } = goal ?? {}
  const settingsMax = goal ? getMaxSettings(goal) : 0
  const { move = [], alter = [], change = [] } = may ?? {}
  const isMovable = !may || [...move, ...alter, ...change].some(isFaultKind)
  const added =
    faultsMax === undefined
      ? strings.anyFaults({ count: faults })
      : faultsMax === 0 && faults === 0
        ? strings[isMovable ? 'onlyMoved' : 'noFaults']()
        : strings.faultsOf({ count: faults, max: faultsMax })
  const isHolding = faults === 0 && goal?.faultKinds?.join() === 'hold'
  return [
    added,
    par !== undefined && faultsMax !== 0 && parText(par),
    isHolding && strings.howToHold(),
    (settingsMax > 0 || settings > 0) && strings.settingsOf({ count: settings, max: settingsMax }),
    settingsMax > 0 && settings === 0 && strings.whereSettingsAre(),
  ]
    .filter((each) => each !== false)
    .join(' ')
}

/** In the sentence's place, until it was read. */
export function Hint() {
  const work = useWorkspace()
  const isReached = usePlayerSelector(() => hasReached(standingOf(work)))
  // It would stand in the place of the news that it is needed no more.
  useEffect(() => {
    if (isReached) choose(work, { hasHint: false })
  }, [isReached, work])
  return (
    <CaptionBox
      tone="plain"
      over={strings.hint()}
      text={translate(taskOf(work)?.hint ?? '')}
      action={
        <Button variant="outline" onClick={() => choose(work, { hasHint: false })}>
          {strings.goBack()}
        </Button>
      }
    />
  )
}
