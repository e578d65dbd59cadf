import type { Lecture, LecturePart } from '#runtime/lecture/schema.ts'
import { getSlideAction, type Slide } from '#runtime/lecture/slides.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import type { WorkspaceOpener, Workspace } from '#ui/state/workspace.ts'
import { markWorkspaceSaved } from '#features/share/saved-work/unsaved-changes.ts'
import { findEditedAttemptIndex } from '#features/course/lesson/goal/attempt.ts'
import { updateLessonState } from '#features/course/lesson/store.ts'
import { openLectureAtSlide, getPartSlides, isFreeSandbox, showSlide } from '../part-workspace.ts'
import {
  getLecturePosition,
  isLectureWorkspace,
  useLecturePosition,
  type LecturePosition,
} from '#ui/state/lecture-position.ts'
import { getShownSlidePosition } from './slide-sync.ts'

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
 * Handles a presentation clicker's next (1) and previous (-1) buttons. Steps through the lecture's slides or, without a
 * lecture, the scenario's pause points. If another run is open, first returns to the current slide. With
 * `isInExercise`, stays in the current part, so that a student cannot leave an exercise by accident.
 */
export async function stepToAdjacentSlide(
  workspace: Workspace,
  show: ShowWorkspaceCallback,
  direction: 1 | -1,
  isInExercise = false,
): Promise<void> {
  const { lecture, part: partIndex, slide } = useLecturePosition.getState()
  const { player } = workspace
  if (lecture && !isLectureWorkspace(workspace)) {
    // Step through this other scenario's own stops first, then return to the lecture.
    const { status, at } = player.getState()
    const isAtBoundary = direction === 1 ? status === 'ended' : at === 0
    return isAtBoundary ? returnToLecture(show) : player.stepStop(direction)
  }
  if (slide === null) return player.stepStop(direction)
  const part = lecture?.parts[partIndex]
  const position = part && isFreeSandbox(workspace, part) ? 0 : getShownSlidePosition(workspace)
  const slides = part ? getPartSlides(workspace, part) : []
  // The part is finished once the fix has been played to its end and closed.
  const isFixDismissed =
    slides[slide]?.isFixed === true && slides[slide].kind === 'end' && slides[position ?? -1]?.kind === 'end'
  if (!isFixDismissed && (position === undefined || Math.floor(position) !== slide)) return returnToSlide(workspace)
  if (!lecture || !part) return player.stepStop(direction)
  const action = getSlideAction(
    {
      slides,
      position: isFixDismissed && direction === 1 ? slide : (position ?? slide),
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
  else if (action.to === 'nowhere')
    useUiStore.getState().showToast({
      text: direction === 1 ? 'This is the end of the lecture.' : 'This is the beginning of the lecture.',
    })
  else if (action.to === 'play') player.continueFromStop()
  else if (action.to === 'scene') {
    showSlide(workspace, slides[action.slide])
    useLecturePosition.setState({ slide: action.slide })
  } else if (action.to === 'next') await goToLecturePart(lecture, partIndex + 1, show)
  else await goToLecturePart(lecture, partIndex - 1, show, (partSlides) => partSlides.length - 1)
}

/** Seeks back to the lecture's current slide. `workspace` must hold the scenario that the slide belongs to. */
export function returnToSlide(workspace: Workspace): void {
  const { lecture, part, slide, answers } = useLecturePosition.getState()
  // Returning to the slide also closes the goal that the user was attempting.
  updateLessonState(workspace, { isGoalOpen: false })
  showSlide(workspace, getPartSlides(workspace, lecture?.parts[part] ?? {})[slide ?? 0], answers)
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
