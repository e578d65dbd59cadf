import type { Lecture, LecturePart } from '../../runtime/lecture/lecture.ts'
import { getSlides, type Slide, goToSlide } from '../../runtime/lecture/slides.ts'
import { locateAllStops } from '../../runtime/player/sync.ts'
import { getActiveStops } from '../../runtime/player/stops.ts'
import { openPreset, openSharedLink, type Workspace } from '../../ui/state/workspace.ts'
import { getFixedRun } from '../../ui/state/variant-runs.ts'
import { addStory } from '../lesson/counterfactual/story.ts'
import { addFix, fixBeside } from '../lesson/fix.tsx'
import { setExercise } from '../lesson/task.ts'
import { holdAtStops, setLecturePosition, type LecturePosition } from '../../ui/state/lecture-position.ts'
import { storyOf, storyPlace, tellsOf } from './story.ts'
import { recordRunWithProgress } from '../../ui/state/time-slicing.ts'
import { type LongTaskContext } from '../../ui/state/long-task.ts'
import { toLinkError } from '../../runtime/share-link/error.ts'

/** Stood still at its first scene. Throws a `LinkError` in words. */
export async function openPart(part: LecturePart): Promise<Workspace> {
  const work = await openStory(part)
  tellsOf(work, work.player.run())
  holdAtStops(work)
  if (part.goal) setExercise(work, part.goal, work)
  showScene(work, scenesIn(work, part)[0])
  return work
}

/** The run of a part, at its beginning. Throws a `LinkError` in words. */
export const openStory = ({ scenario = '', variant, run }: LecturePart): Promise<Workspace> =>
  run === undefined ? openPreset(scenario, variant) : openRecorded(run)

/** Opens the link of a part, and also records the run with the fix if the lecture shows its stops. Throws a `LinkError`. */
export async function openRecorded(link: string, task?: LongTaskContext): Promise<Workspace> {
  const work = await openSharedLink(link, task)
  const fixed = getFixedRun(work.player.run(), work)
  try {
    if (fixed && getActiveStops(fixed.plan).length > 0) await recordRunWithProgress(fixed, task)
  } catch (error) {
    throw toLinkError(error)
  }
  return work
}

/**
 * A part of a lecture, at its first scene, or at the one that `at` chooses with what was answered before. The lecture stands there once
 * the page shows it. Throws a `LinkError` in words.
 */
export async function openIn(
  lecture: Lecture,
  place: number,
  at: (scenes: readonly Slide[]) => number = () => 0,
  answers: LecturePosition['answers'] = [],
): Promise<Workspace> {
  const part = lecture.parts[place]
  if (!part) throw new RangeError(`there is no part ${place}`)
  const work = await openPart(part)
  const scenes = scenesIn(work, part)
  const scene = at(scenes)
  if (scene !== 0) showScene(work, scenes[scene], answers)
  setLecturePosition({ lecture, part: place, slide: scene, answers }, work)
  return work
}

export function scenesIn(work: Workspace, part: LecturePart): readonly Slide[] {
  const story = work.player.getState().runs[storyPlace(work)]?.run ?? storyOf(work)
  const fixed = getFixedRun(story, work)
  return getSlides(
    locateAllStops(story),
    fixed && (getActiveStops(fixed.plan).length > 0 ? locateAllStops(fixed) : []),
    part,
  )
}

/** The story comes back first, where an act took its place. */
export function showScene(work: Workspace, scene: Slide | undefined, answers?: LecturePosition['answers']): void {
  if (!scene) return
  const { player } = work
  const story = () => storyPlace(work)
  if (story() < 0) addStory(player, storyOf(work))
  const session = () => ({ ...player.session(), ...(answers && { answers: new Map(answers) }) })
  if (!scene.isFixed) return player.setSession(goToSlide(session(), scene, story()), false)
  player.show(story())
  if (fixBeside(work) < 0) addFix(work)
  player.show(story())
  player.setSession(goToSlide(session(), scene, story(), fixBeside(work)), false)
}
