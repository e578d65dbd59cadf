import { create } from 'zustand'
import type { RunListEntry } from '#visualizer/player/run-list.ts'
import type { PausingMode } from '#visualizer/player/pause-points.ts'
import { stopsAtPausePoints } from '#visualizer/player/ui/state/lecture-position.ts'
import { useLearnerProgress, type ScenarioProgress } from './progress.ts'
import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import { usePlayerState, useWorkspace } from '#visualizer/player/ui/state/usePlayer.ts'
import type { Workspace } from '#visualizer/player/ui/state/workspace.ts'
import { findChapter } from '#protocols/catalog/syllabus/items.ts'
import { hasEditedPausePoints } from './edited-pause-points.ts'
import { getCurrentGoal, isGoalAttemptRun } from './goal/current-goal.ts'

interface LessonState {
  /** The workspace that the other fields apply to. They reset when the workspace changes. */
  readonly workspace: Workspace | null
  /** Whether the learner opened or closed the goal; `undefined` if neither. */
  readonly isGoalOpen?: boolean
  readonly isHintOpen?: boolean
  readonly wantsNarration?: boolean
}

const useLessonStore = create<LessonState>()(() => ({ workspace: null }))

type LessonChoices = Omit<LessonState, 'workspace'>

const getChoices = (workspace: Workspace, state = useLessonStore.getState()): LessonChoices =>
  state.workspace === workspace ? state : {}

export function updateLessonState(workspace: Workspace, patch: LessonChoices): void {
  useLessonStore.setState({ ...getChoices(workspace), ...patch, workspace }, true)
}

/** Returns true for the scenario's main run, as opposed to a variant, fix or attempt. */
const isBaseRun = ({ variant, title }: RunListEntry) => variant === undefined && title === undefined

/**
 * Returns `full` narration for the learner's first scenario in a chapter, and `half` (questions and outcomes only) for
 * the rest, so that guidance decreases with experience (Renkl & Atkinson 2003). Never returns `none`: the goal follows
 * the narration instead of replacing it.
 */
export function getFadingNarrationMode(id: string, progress: Readonly<Record<string, ScenarioProgress>>): PausingMode {
  const isSibling = (other: string) => other !== id && findChapter('watch', other) === findChapter('watch', id)
  return Object.keys(progress).some((other) => progress[other]?.seen && isSibling(other)) ? 'half' : 'full'
}

/** Returns the narration mode for the displayed run. Presentations and demos ignore the learner's preference. */
function getNarrationMode(workspace: Workspace): PausingMode {
  if (stopsAtPausePoints(workspace) || useUiStore.getState().isPresenting) return 'each'

  const { runs, shown } = workspace.player.getState()
  const entry = runs[shown]
  const isPresetBaseRun = workspace.isPreset && entry !== undefined && isBaseRun(entry)
  if (!isPresetBaseRun || getChoices(workspace).wantsNarration) return 'full'
  if (hasEditedPausePoints(entry, workspace.origin)) return 'each'

  const { telling, scenarios } = useLearnerProgress.getState()
  return telling === 'fading' ? getFadingNarrationMode(workspace.origin.id, scenarios) : telling
}

export function syncNarrationMode(workspace: Workspace): () => void {
  const { player } = workspace
  const update = () => {
    const narration = getNarrationMode(workspace)
    if (player.getState().narration !== narration) player.setNarration(narration)
  }
  update()
  const unsubscribes = [player, useLearnerProgress, useLessonStore, useUiStore].map((store) => store.subscribe(update))
  return () => unsubscribes.forEach((unsubscribe) => unsubscribe())
}

export function useIsGoalHintOpen(): boolean {
  return getChoices(useWorkspace(), useLessonStore()).isHintOpen === true
}

/** Returns true while a student works on a lecturer's exercise. The goal then cannot be dismissed. */
export function useIsInExercise(): boolean {
  const isPresenting = useUiStore((ui) => ui.isPresenting)
  return getCurrentGoal(useWorkspace())?.isExercise === true && !isPresenting
}

/**
 * Returns true if the goal is shown. An exercise is always shown to a student, and on the projector only after its
 * lesson. Any other goal is shown as the learner chose, or else if narration is off.
 */
export function isLearnerGoalShown(workspace: Workspace): boolean {
  const { narration, runs, shown } = workspace.player.getState()
  if (getCurrentGoal(workspace)?.isExercise) return !useUiStore.getState().isPresenting || isGoalAttemptRun(runs[shown])

  return getChoices(workspace).isGoalOpen ?? narration === 'none'
}

export function useIsLearnerGoalShown(): boolean {
  useLessonStore()
  usePlayerState()
  useIsInExercise()
  return isLearnerGoalShown(useWorkspace())
}
