import { ScenarioError } from '../../../core/engine/errors.ts'
import type { Workspace } from '../../../ui/state/workspace.ts'
import { parseLecture, type LecturePart } from '../../../runtime/lecture/lecture.ts'
import { openStory } from '../open-part.ts'
import {
  isLecturePart,
  getLecturePosition,
  setLecturePosition,
  useLecturePosition,
  enterLecturePosition,
} from '../../../ui/state/lecture-position.ts'
import { tellsOf, storyOf, storyPlace } from '../story.ts'
import { noteScene } from './follow.ts'
import * as v from 'valibot'
import { useUi } from '../../../ui/state/ui-store.ts'
import { isFixedVersion } from '../../../ui/state/variant-runs.ts'
import { positionSchema, type StoredPosition } from './position-schema.ts'
import { comeBack } from './navigate.ts'
import { setExercise } from '../../lesson/task.ts'
import { keepGiven } from '../../saved-work/last-session.ts'

/** What the work does not say: which of its acts are the story's, and what the audience is to do in it. */
async function learnPart(work: Workspace, part: LecturePart | undefined): Promise<void> {
  if (!part?.goal && part?.run === undefined) return
  const story = await openStory(part)
  tellsOf(work, story.player.run())
  if (part.goal) setExercise(work, part.goal, story)
}

/** Reads and restores the position in the current lecture. */
export interface Course {
  /** Undefined: nothing is. */
  of(work: Workspace): StoredPosition | undefined
  /** As another window has it; without the lecture, it is the one that is known. */
  take(work: Workspace, going: StoredPosition): unknown
}

/** All windows go through a lecture together, and one that is loaded again goes on with it. */
export const course: Course = {
  of: (work) => {
    noteScene(work)
    const { lecture, part, slide: scene, answers } = useLecturePosition.getState()
    if (!lecture && scene === null) return undefined
    const isAside = lecture !== null && !isLecturePart(work)
    return {
      part,
      ...(scene !== null && { scene }),
      answers: answers.map(([stop, given]) => [stop, given]),
      ...(isAside && { isAside }),
      lecture,
    }
  },
  take: async (work, { lecture: told, part, scene = null, answers = [], isAside }) => {
    try {
      const lecture = told === undefined ? useLecturePosition.getState().lecture : told && parseLecture(told)
      const now = { lecture, part, slide: scene, answers }
      useLecturePosition.setState(now)
      const isNew = getLecturePosition(work) === undefined
      if (!isAside) setLecturePosition(now, work)
      if (!isAside && isNew) await learnPart(work, lecture?.parts[part])
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error
    }
  },
}

/** Keeps for a reload where the lecture stands while that work is shown, until the returned function is called. */
export function keepStanding(work: Workspace): () => void {
  const keep = () => keepGiven(course.of(work))
  keep()
  const stops = [
    useLecturePosition.subscribe(keep),
    useUi.subscribe(({ theme }, before) => {
      if (theme !== before.theme) keep()
    }),
  ]
  return () => stops.forEach((stop) => stop())
}

/** The lecture stands where it stood before the page was loaded again, and so does `work`, unless something else was looked at. */
export async function standAgain(work: Workspace, kept: unknown): Promise<void> {
  const { success, output } = v.safeParse(positionSchema, kept)
  if (!success) return
  await course.take(work, output)
  enterLecturePosition(work)
  if (output.isAside || output.scene === undefined) return
  const isStory = work.player.getState().shown === storyPlace(work)
  if (isStory || isFixedVersion(storyOf(work), work.player.run(), work)) comeBack(work)
}
