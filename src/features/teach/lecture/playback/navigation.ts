import { isEndlessRun } from '#core/engine/run/extension.ts'
import type { Player } from '#runtime/player/player.ts'
import type { Lecture, LecturePart } from '#runtime/lecture/schema.ts'
import { getSlideAction, reopenSlideStop, type Slide } from '#runtime/lecture/slides.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import type { WorkspaceOpener, Workspace } from '#ui/state/workspace.ts'
import { stepLogOrder } from '#features/simulator/logs/view-state.ts'
import { markWorkspaceSaved } from '#features/share/saved-work/unsaved-changes.ts'
import { findEditedAttemptIndex } from '#features/course/lesson/goal/attempt.ts'
import { updateLessonState } from '#features/course/lesson/store.ts'
import { getLimitTime } from '#features/algorithms/sandbox/limits.ts'
import { openLectureAtSlide, isFreeSandbox, showSlide } from '../part-workspace.ts'
import {
  getLecturePosition,
  getRunningLecture,
  useLecturePosition,
  type LecturePosition,
} from '#ui/state/lecture-position.ts'
import { getCurrentSlides, getShownSlidePosition, presentOriginalIfShown } from './slide-sync.ts'

export type ShowWorkspaceCallback = (workspace: Workspace) => unknown

/** The student's work on the exercises that they have left for another part of the lecture. */
const leftExercises = new WeakMap<LecturePart, Workspace>()

const isPresenting = () => useUiStore.getState().isPresenting

/** Returns a function that opens another workspace. While presenting, it does not prompt about unsaved edits. */
export const createWorkspaceSwitcher =
  (current: Workspace, opener: WorkspaceOpener): ShowWorkspaceCallback =>
  (next) => {
    const { lecture, part: partIndex = 0 } = getLecturePosition(current) ?? {}
    const part = lecture?.parts[partIndex]
    if (part && isPresenting()) markWorkspaceSaved(current)
    else if (part?.goal && findEditedAttemptIndex(current) >= 0) leftExercises.set(part, current)
    return opener.workspace(() => Promise.resolve(next))
  }

/** True while one of the lecture's scenarios is loading. Requests to open another are ignored meanwhile. */
let isOpening = false

/**
 * Handles a presentation clicker's next (1) and previous (-1) buttons. Steps through the lecture's slides or, on an
 * ordinary page, the scenario's pause points. An unplanned run first plays to its result, and then gives way to the current
 * slide. With `isInExercise`, stays in the current part, so that a student cannot leave an exercise by accident.
 */
export async function stepToAdjacentSlide(
  workspace: Workspace,
  show: ShowWorkspaceCallback,
  direction: 1 | -1,
  isInExercise = false,
): Promise<void> {
  const { player } = workspace
  const limitAt = direction === 1 ? getLimitTime(player) : undefined
  if (limitAt !== undefined) return (await import('./result-playback.ts')).advanceTo(player, limitAt)

  presentOriginalIfShown(workspace)

  const { part: partIndex, slide } = useLecturePosition.getState()
  if (slide === null) return player.stepStop(direction)
  if (!getLecturePosition(workspace)) return stepThroughOtherRun(player, show, direction)

  const position = getShownSlidePosition(workspace)
  if (position === undefined) {
    if (direction === -1 || !(await advanceToResult(player))) returnToSlide(workspace)
    return
  }

  const { lecture, part } = getRunningLecture()
  const slides = getCurrentSlides(workspace)
  // The part is finished once the fix has been played to its end and closed.
  const isFixDismissed =
    slides[slide]?.isFixed === true && slides[slide].kind === 'end' && slides[position]?.kind === 'end'
  if (!isFixDismissed && Math.floor(position) !== slide) return returnToSlide(workspace)
  if (slides[position]?.kind === 'end' && stepLogOrder(player, direction)) return

  // A sandbox has no closing slide. The result of its faults takes that place.
  const isSandbox = isEndlessRun(player.run().plan)
  const isClosingSandbox = isSandbox && direction === 1 && slide === slides.length - 1 && !part.goal
  if (isClosingSandbox && (await advanceToResult(player, !isFreeSandbox(workspace, part)))) return

  const action = getSlideAction(
    {
      slides,
      position: isFixDismissed && direction === 1 ? slide : position,
      isPlaying: player.getState().status === 'playing',
      isFirst: partIndex === 0,
      isLast: partIndex === lecture.parts.length - 1,
    },
    direction,
  )
  if (isInExercise && (action.to === 'next' || action.to === 'before'))
    useUiStore.getState().showToast({
      text: `To leave the exercise, choose another part under “${partIndex + 1} of ${lecture.parts.length}”.`,
    })
  else if (action.to === 'nowhere') stepBeyondLecture(player, lecture, direction)
  else if (action.to === 'play') {
    player.setSession(reopenSlideStop(player.session(), slides[slide + 1]), false)
    player.continueFromStop()
  } else if (action.to === 'scene') {
    showSlide(workspace, slides[action.slide])
    useLecturePosition.setState({ slide: action.slide })
  } else if (action.to === 'next') await goToLecturePart(lecture, partIndex + 1, show)
  else await goToLecturePart(lecture, partIndex - 1, show, (partSlides) => partSlides.length - 1)
}

const advanceToResult = async (player: Player, playsScript = false): Promise<boolean> =>
  (await import('./result-playback.ts')).advanceToResult(player, playsScript)

/** Steps through a run that was opened in between, and returns to the lecture at either end of it. */
async function stepThroughOtherRun(player: Player, show: ShowWorkspaceCallback, direction: 1 | -1): Promise<void> {
  if (direction === -1 && player.getState().at > 0) return player.stepStop(-1)
  if (direction === -1 || !(await advanceToResult(player))) await returnToLecture(show)
}

/** Handles a press that has no slide to go to. In a sandbox, forward then plays or pauses, and back rewinds. */
function stepBeyondLecture(player: Player, { parts }: Lecture, direction: 1 | -1): void {
  const isSandbox = isEndlessRun(player.run().plan)
  if (isSandbox && direction === 1) player.toggle()
  else if (isSandbox) player.stepStop(-1)
  if (isSandbox && parts.length === 1) return

  const edge = direction === 1 ? 'end' : 'beginning'
  useUiStore.getState().showToast({ text: `This is the ${edge} of the lecture.` })
}

/** Seeks back to the lecture's current slide. `workspace` must hold the scenario that the slide belongs to. */
export function returnToSlide(workspace: Workspace): void {
  const { slide, answers } = useLecturePosition.getState()
  // Returning to the slide also closes the goal that the user was attempting.
  updateLessonState(workspace, { isGoalOpen: false })
  showSlide(workspace, getCurrentSlides(workspace)[slide ?? 0], answers)
  // Restoring the runs may have passed other slides.
  useLecturePosition.setState({ slide })
}

export async function returnToLecture(show: ShowWorkspaceCallback): Promise<void> {
  const { lecture, part, slide, answers } = useLecturePosition.getState()
  if (lecture) await goToLecturePart(lecture, part, show, () => slide ?? 0, answers)
}

export async function goToLecturePart(
  lecture: Lecture,
  partIndex: number,
  show: ShowWorkspaceCallback,
  pickSlide?: (slides: readonly Slide[]) => number,
  answers?: LecturePosition['answers'],
): Promise<void> {
  if (isOpening) return
  isOpening = true
  try {
    const part = lecture.parts[partIndex]
    const left = part && !isPresenting() ? leftExercises.get(part) : undefined
    await show(
      left && getLecturePosition(left)?.lecture === lecture
        ? left
        : await openLectureAtSlide(lecture, partIndex, pickSlide, answers),
    )
  } finally {
    isOpening = false
  }
}
