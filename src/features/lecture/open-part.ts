import type { Lecture, LecturePart } from '../../runtime/lecture/lecture-schema.ts'
import { getSlides, type Slide, goToSlide } from '../../runtime/lecture/slides.ts'
import { locateAllLessonStops } from '../../runtime/player/sync-between-players.ts'
import { getApplicableLessonStops } from '../../runtime/player/lesson-stops.ts'
import {
  openDefaultScenario,
  openPresetScenario,
  openShareLinkAsWorkspace,
  type Workspace,
} from '../../ui/state/workspace.ts'
import { getRunWithFixApplied } from '../../ui/state/runs-with-fix-applied.ts'
import { addUneditedRunToPlayer } from '../lesson/counterfactual/run-without-edits.ts'
import { addFixRun, findFixRunIndex } from '../lesson/ShowFixButton.tsx'
import { resumeGoalAttempt } from '../lesson/goal-attempt.ts'
import { assignExerciseToWorkspace } from '../lesson/exercise-or-scenario-goal.ts'
import { enablePauseAtLessonStops, setLecturePosition, type LecturePosition } from '../../ui/state/lecture-position.ts'
import {
  getPreparedLectureRun,
  findPreparedLectureRunIndex,
  rememberPreparedLectureRun,
} from './lecturer-prepared-run.ts'
import { simulateRunWithProgress } from '../../ui/state/time-slicing.ts'
import { type LongTaskContext } from '../../ui/state/long-task.ts'
import { toShareLinkError } from '../../runtime/share-link/error.ts'

/** Opens one of a lecture's scenarios, paused at its first slide. Throws a user-facing `ShareLinkError`. */
export async function openLecturePart(part: LecturePart): Promise<Workspace> {
  const workspace = await openLecturePartAtTimeZero(part)
  rememberPreparedLectureRun(workspace, workspace.player.run())
  enablePauseAtLessonStops(workspace)
  if (part.goal) assignExerciseToWorkspace(workspace, { ...part.goal, part }, workspace)
  showSlide(workspace, getLecturePartSlides(workspace, part)[0])
  return workspace
}

/**
 * Opens one of a lecture's scenarios at time 0. A title or text slide gets the default scenario, which stays hidden
 * until the user leaves the lecture. Throws a user-facing `ShareLinkError`.
 */
export function openLecturePartAtTimeZero({ scenario = '', variant, run, slide }: LecturePart): Promise<Workspace> {
  if (slide) return openDefaultScenario()
  return run === undefined ? openPresetScenario(scenario, variant) : openLecturePartCustomRun(run)
}

/** Opens a lecture's custom run, and simulates its fixed version if that has slides. Throws `ShareLinkError`. */
export async function openLecturePartCustomRun(link: string, task?: LongTaskContext): Promise<Workspace> {
  const workspace = await openShareLinkAsWorkspace(link, task)
  const fixed = getRunWithFixApplied(workspace.player.run(), workspace)
  try {
    if (fixed && getApplicableLessonStops(fixed.plan).length > 0) await simulateRunWithProgress(fixed, task)
  } catch (error) {
    throw toShareLinkError(error)
  }
  return workspace
}

/**
 * Opens a lecture's scenario number `partIndex` at the slide that `pickSlide` selects, restoring `answers`. The
 * lecture's position changes once the returned workspace is displayed. Throws a user-facing `ShareLinkError`.
 */
export async function openLectureAtSlide(
  lecture: Lecture,
  partIndex: number,
  pickSlide: (slides: readonly Slide[]) => number = () => 0,
  answers: LecturePosition['answers'] = [],
): Promise<Workspace> {
  const part = lecture.parts[partIndex]
  if (!part) throw new RangeError(`there is no part ${partIndex}`)
  const workspace = await openLecturePart(part)
  const slides = getLecturePartSlides(workspace, part)
  const slideIndex = pickSlide(slides)
  if (slideIndex !== 0) showSlide(workspace, slides[slideIndex], answers)
  setLecturePosition({ lecture, part: partIndex, slide: slideIndex, answers }, workspace)
  return workspace
}

export function getLecturePartSlides(workspace: Workspace, part: LecturePart): readonly Slide[] {
  const authored =
    workspace.player.getState().runs[findPreparedLectureRunIndex(workspace)]?.run ?? getPreparedLectureRun(workspace)
  const fixed = getRunWithFixApplied(authored, workspace)
  return getSlides(
    locateAllLessonStops(authored),
    fixed && (getApplicableLessonStops(fixed.plan).length > 0 ? locateAllLessonStops(fixed) : []),
    part,
  )
}

/** Seeks to `slide`, first restoring the lecturer's prepared run if an edit replaced it. */
export function showSlide(workspace: Workspace, slide: Slide | undefined, answers?: LecturePosition['answers']): void {
  if (!slide) return
  if (slide.kind === 'exercise') return resumeGoalAttempt(workspace)
  const { player } = workspace
  const authoredIndex = () => findPreparedLectureRunIndex(workspace)
  if (authoredIndex() < 0) addUneditedRunToPlayer(player, getPreparedLectureRun(workspace))
  const session = () => ({ ...player.session(), ...(answers && { answers: new Map(answers) }) })
  if (!slide.isFixed) return player.setSession(goToSlide(session(), slide, authoredIndex()), false)
  player.show(authoredIndex())
  if (findFixRunIndex(workspace) < 0) addFixRun(workspace)
  player.show(authoredIndex())
  player.setSession(goToSlide(session(), slide, authoredIndex(), findFixRunIndex(workspace)), false)
}
