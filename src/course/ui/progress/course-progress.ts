import { useSyncExternalStore } from 'react'
import { getEssayPath } from '#content/course/course.ts'
import { getScenarioPath } from '#content/scenario-registry.ts'
import { webStorageItem } from '#ui/browser/web-storage.ts'
import { readLastVisitedScenario } from '#ui/state/navigation.ts'
import { toChapterId } from '#view-model/essay/book/essay-ids.ts'
import { useStoredPrograms } from '#features/challenges/editor/programs/storage.ts'
import { resetLearnerProgress, useLearnerProgress } from '#features/course/lesson/progress.ts'
import { resolvePosition } from '#features/course/path/position.ts'
import { allSteps, isScenarioStep, type CourseProgress, type Step } from '#features/course/path/steps.ts'
import { parseStoredPath, readPathText, resetStoredPath, subscribeToPath } from '#features/course/path/storage.ts'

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
