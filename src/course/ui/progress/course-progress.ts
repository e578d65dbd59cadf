import { useSyncExternalStore } from 'react'
import { getEssayPath } from '#protocols/catalog/syllabus/course.ts'
import { getScenarioPath } from '#protocols/catalog/scenario-registry.ts'
import { webStorageItem } from '#visualizer/base/ui/browser/web-storage.ts'
import { readLastVisitedScenario } from '#visualizer/player/ui/state/navigation.ts'
import { toChapterId } from '#course/essays/book/essay-ids.ts'
import { useStoredPrograms } from '#challenges/ui/editor/programs/storage.ts'
import { resetLearnerProgress, useLearnerProgress } from '#visualizer/lessons/ui/lesson/progress.ts'
import { resolvePosition } from '#course/ui/path/position.ts'
import { allSteps, isScenarioStep, type CourseProgress, type Step } from '#course/ui/path/steps.ts'
import {
  parseStoredPath,
  readPathText,
  resetStoredPath,
  subscribeToPath,
} from '#visualizer/lessons/ui/finished-steps.ts'

/** Returns the student's position and the steps that they have finished. */
export function useCourseProgress(): CourseProgress {
  const text = useSyncExternalStore(subscribeToPath, readPathText, readPathText)
  const stored = parseStoredPath(text)
  const scenarios = useLearnerProgress((progress) => progress.scenarios)
  const programs = useStoredPrograms((state) => state.programs)
  const isDone = (step: Step): boolean => {
    const { action, id = '', path } = step
    if (isScenarioStep(step)) return (scenarios[id]?.seen ?? scenarios[id]?.reached) === true
    return action === 'code' ? programs.get(id)?.solution !== undefined : stored.done.includes(path)
  }

  const position = text === null ? readLastOpenedPath() : stored.position
  return {
    position: resolvePosition({ ...stored, position }),
    done: new Set(allSteps.filter(isDone)),
  }
}

/** Returns the essay or scenario that was open last, for a browser that has stored no position yet. */
function readLastOpenedPath(): string | undefined {
  const essay = webStorageItem('localStorage', 'faultline.last-essay').read()
  const scenario = readLastVisitedScenario()
  return essay === null ? scenario && getScenarioPath(scenario.id) : getEssayPath({ id: toChapterId(essay) })
}

/** Returns the URL that reopens a step. That of the last scenario includes the student's changes. */
export function getResumePage({ path }: Step): string {
  const page = readLastVisitedScenario()?.page
  return page?.startsWith(path) ? page : path
}

/** Keeps the student's programs, so a passed challenge stays ticked. */
export function resetCourseProgress(): void {
  resetLearnerProgress()
  resetStoredPath()
}
