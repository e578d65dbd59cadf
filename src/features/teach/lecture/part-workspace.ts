import { isEndlessRun } from '#core/engine/run/extension.ts'
import { ignoreScenarioError } from '#core/engine/scenario/errors.ts'
import type { Run } from '#runtime/run.ts'
import type { Lecture, LecturePart } from '#runtime/lecture/schema.ts'
import { getSlides, type Slide, goToSlide } from '#runtime/lecture/slides.ts'
import { locateAllPausePoints } from '#runtime/player/position.ts'
import { getApplicablePausePoints, getReachedPausePoints } from '#runtime/player/pause-points.ts'
import { openDefaultScenario, openPresetScenario, openLinkedWorkspace, type Workspace } from '#ui/state/workspace.ts'
import { getRunWithFixApplied } from '#ui/state/actions/fixed-runs.ts'
import { addOriginalRun } from '#features/course/lesson/result/original-run.ts'
import { addFixRun, findFixRunIndex } from '#features/course/lesson/ShowFixButton.tsx'
import { resumeGoalAttempt } from '#features/course/lesson/goal/attempt.ts'
import { assignExercise } from '#features/course/lesson/goal/current-goal.ts'
import { enablePausePoints, setLecturePosition, type LecturePosition } from '#ui/state/lecture-position.ts'
import { getPreparedRun, findPreparedRunIndex, rememberPreparedRun } from './prepared-run.ts'
import { scheduler, simulateRunWithProgress } from '#ui/state/scheduling/time-slicing.ts'
import { type LongTaskContext } from '#ui/state/scheduling/long-task.ts'
import { toShareLinkError } from '#runtime/link/error.ts'

/** Opens one of a lecture's scenarios, paused at its first slide. Throws a user-facing `ShareLinkError`. */
export async function openLecturePart(part: LecturePart): Promise<Workspace> {
  const workspace = await openPartAtStart(part)
  rememberPreparedRun(workspace, workspace.player.run())
  enablePausePoints(workspace)
  if (part.goal) assignExercise(workspace, { ...part.goal, part }, workspace)
  showSlide(workspace, getPartSlides(workspace, part)[0])
  return workspace
}

/**
 * Opens one of a lecture's scenarios at time 0. A title or text slide gets the default scenario, which stays hidden
 * until the user leaves the lecture. Throws a user-facing `ShareLinkError`.
 */
export function openPartAtStart({ scenario = '', variant, run, slide }: LecturePart): Promise<Workspace> {
  if (slide) return openDefaultScenario()
  return run === undefined ? openPresetScenario(scenario, variant) : openCustomRun(run)
}

/** Opens a lecture's custom run, and simulates its fixed version if that has slides. Throws `ShareLinkError`. */
export async function openCustomRun(link: string, task?: LongTaskContext): Promise<Workspace> {
  const workspace = await openLinkedWorkspace(link, task)
  const fixed = getRunWithFixApplied(workspace.player.run(), workspace)
  try {
    if (fixed && getApplicablePausePoints(fixed.plan).length > 0) await simulateRunWithProgress(fixed, task)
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
  const slides = getPartSlides(workspace, part)
  const slideIndex = pickSlide(slides)
  if (slideIndex !== 0) showSlide(workspace, slides[slideIndex], answers)
  if (isFreeSandbox(workspace, part)) workspace.player.play()
  setLecturePosition({ lecture, part: partIndex, slide: slideIndex, answers }, workspace)
  return workspace
}

/** Returns true for a sandbox in which nothing was prepared. It is one slide, whatever the lecturer does in it. */
export function isFreeSandbox(workspace: Workspace, part: LecturePart): boolean {
  const { plan } = getPreparedRun(workspace)
  const isPrepared = (part.run !== undefined && plan.script.length > 0) || getApplicablePausePoints(plan).length > 0
  return plan.scenario.sandbox !== undefined && !isPrepared && !part.goal
}

export function getPartSlides(workspace: Workspace, part: LecturePart): readonly Slide[] {
  if (isFreeSandbox(workspace, part)) return [{ kind: 'begin', isFixed: false }]
  const authored = workspace.player.getState().runs[findPreparedRunIndex(workspace)]?.run ?? getPreparedRun(workspace)
  const fixed = getRunWithFixApplied(authored, workspace)
  const slides = getSlides(locateStops(authored), fixed && locateStops(fixed), part)
  return isEndlessRun(authored.plan) ? slides.filter(({ kind }) => kind !== 'end') : slides
}

/** Returns the stops of a run, as far as its budget allows it to be simulated. */
function locateStops(run: Run) {
  if (getApplicablePausePoints(run.plan).length === 0) return []
  return ignoreScenarioError(() => locateAllPausePoints(run)) ?? getReachedPausePoints(run.timeline)
}

/** Seeks to `slide`, first restoring the lecturer's prepared run if an edit replaced it. */
export function showSlide(workspace: Workspace, slide: Slide | undefined, answers?: LecturePosition['answers']): void {
  if (!slide) return

  // Each command builds on the one before, so a slow computer must not defer any. A program stays interruptible.
  const seek = () => seekToSlide(workspace, slide, answers)
  if (workspace.origin.program) seek()
  else scheduler.withoutYielding(seek)
}

function seekToSlide(workspace: Workspace, slide: Slide, answers?: LecturePosition['answers']): void {
  if (slide.kind === 'exercise') return resumeGoalAttempt(workspace)
  const { player } = workspace
  const authoredIndex = () => findPreparedRunIndex(workspace)
  if (authoredIndex() < 0) addOriginalRun(player, getPreparedRun(workspace))
  const session = () => ({ ...player.session(), ...(answers && { answers: new Map(answers) }) })
  if (!slide.isFixed) return player.setSession(goToSlide(session(), slide, authoredIndex()), false)
  player.show(authoredIndex())
  if (findFixRunIndex(workspace) < 0) addFixRun(workspace)
  player.show(authoredIndex())
  player.setSession(goToSlide(session(), slide, authoredIndex(), findFixRunIndex(workspace)), false)
}
