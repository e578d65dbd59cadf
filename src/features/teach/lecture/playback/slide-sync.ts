import { getFractionalSlideIndex, getSlides, getResumeSlide, type Slide } from '#runtime/lecture/slides.ts'
import { getReachedPausePoints } from '#runtime/player/pause-points.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import type { Workspace } from '#ui/state/workspace.ts'
import { areBrokenAndFixedRuns } from '#ui/state/actions/fixed-runs.ts'
import { getCurrentGoal, isGoalAttemptRun } from '#features/course/lesson/goal/current-goal.ts'
import { getPartSlides } from '../part-workspace.ts'
import {
  activateLecturePosition,
  isLectureWorkspace,
  leaveLecture,
  useLecturePosition,
} from '#ui/state/lecture-position.ts'
import { findPreparedRunIndex } from '../prepared-run.ts'

/** Keeps the lecture position in sync with the workspace's player. Returns a function that stops tracking. */
export function trackCurrentSlide(workspace: Workspace): () => void {
  activateLecturePosition(workspace)
  const update = () => syncSlideFromPlayer(workspace)
  update()
  const unsubscribers = [
    workspace.player.subscribe(update),
    useUiStore.subscribe(({ isPresenting }, before) => {
      if (isPresenting === before.isPresenting) return
      // Without a lecture, slides are tracked only while presentation mode is on.
      if (before.isPresenting && !useLecturePosition.getState().lecture) leaveLecture(workspace)
      else update()
    }),
  ]
  return () => unsubscribers.forEach((unsubscribe) => unsubscribe())
}

/** Updates the lecture position from the player. Ignores runs that are not part of the lecture. */
export function syncSlideFromPlayer(workspace: Workspace): void {
  const { lecture, slide: storedSlide, answers } = useLecturePosition.getState()
  const tracksSlides = lecture
    ? isLectureWorkspace(workspace)
    : storedSlide !== null || useUiStore.getState().isPresenting
  if (!tracksSlides) return
  const position = getShownSlidePosition(workspace)
  const slide = position === undefined ? null : getResumeSlide(getCurrentSlides(workspace), storedSlide, position)
  if (slide === null) return
  const newAnswers = [...workspace.player.session().answers]
  if (slide === storedSlide && JSON.stringify(newAnswers) === JSON.stringify(answers)) return
  useLecturePosition.setState({ slide, answers: newAnswers })
}

/** Returns the current scenario's slides. Outside a lecture, omits those that the simulation has not reached yet. */
function getCurrentSlides(workspace: Workspace): readonly Slide[] {
  const { lecture, part } = useLecturePosition.getState()
  return lecture
    ? getPartSlides(workspace, lecture.parts[part] ?? {})
    : getSlides(getReachedPausePoints(workspace.player.run().timeline), undefined, {})
}

/** Returns true from when the lecture reaches the part's exercise until it goes to another slide. */
export const isAtExerciseSlide = (workspace: Workspace): boolean =>
  isLectureWorkspace(workspace) &&
  getCurrentSlides(workspace)[useLecturePosition.getState().slide ?? -1]?.kind === 'exercise'

/** Returns the slide index at the playhead (fractional between slides), or `undefined` for an unrelated run. */
export function getShownSlidePosition(workspace: Workspace): number | undefined {
  const { at, moment, stop, status, runs, shown, beside } = workspace.player.getState()
  if (!beside && isGoalAttemptRun(runs[shown]) && getCurrentGoal(workspace)?.isExercise) {
    const exercise = getCurrentSlides(workspace).findIndex(({ kind }) => kind === 'exercise')
    if (exercise >= 0) return exercise
  }
  const authoredIndex = findPreparedRunIndex(workspace)
  if (!(beside ? isComparingWithFix(workspace, authoredIndex) : shown === authoredIndex)) return undefined
  const slides = getCurrentSlides(workspace)
  const current = slides[useLecturePosition.getState().slide ?? -1]
  if (beside && current?.kind !== 'end' && !current?.isFixed) return undefined
  const located = getReachedPausePoints(workspace.player.run().timeline)
  const stopIndex = located.findIndex(({ index }) => index === stop?.index)
  return getFractionalSlideIndex(slides, located, {
    moment,
    ...(stop?.at === at && stopIndex >= 0 && { stopIndex }),
    isAnswered: stop?.answer !== undefined,
    isAtEnd: status === 'ended',
    isFixed: beside !== undefined,
    isPlaying: status === 'playing',
  })
}

function isComparingWithFix(workspace: Workspace, authoredIndex: number): boolean {
  const { runs, shown, beside } = workspace.player.getState()
  const otherIndex = shown === authoredIndex ? beside?.index : beside?.index === authoredIndex ? shown : undefined
  const authored = runs[authoredIndex]?.run
  const fixed = runs[otherIndex ?? -1]?.run
  return authored !== undefined && fixed !== undefined && areBrokenAndFixedRuns(authored, fixed, workspace)
}
