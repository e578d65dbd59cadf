import { loadScenario } from '#protocols/catalog/scenario-registry.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { deriveStudentVariant, type StudentVariant } from '#visualizer/lessons/exercise/student-variant.ts'
import type { ExerciseGoal } from '#visualizer/share/lecture/schema.ts'
import { createShareLink } from '#visualizer/share/link/share-link.ts'
import { decodeLectureLink, encodeLectureLink, toAudienceLecture } from '#visualizer/share/link/lecture-link.ts'
import { createSubmissionLink } from '#visualizer/share/link/run-link.ts'
import { gradeGoalSubmission } from '../grader.ts'
import { loadGoalExercise } from '../exercise.ts'

export async function setExercise(scenario: string, changes: Partial<ExerciseGoal> = {}) {
  const { goal: say = '', reached = { expect: [] } } = (await loadScenario(scenario)).lesson ?? {}
  const parts = [{ scenario, goal: { say, reached, perStudent: {}, ...changes } }]
  const [part = {}] = decodeLectureLink(encodeLectureLink(toAudienceLecture({ lecture: 1, title: '', parts }))).parts
  const exercise = await loadGoalExercise(part)
  const { protocol } = exercise
  const derive = (id: string) => deriveStudentVariant(exercise, id, protocol)
  const grade = ({ authored, solution }: StudentVariant, id: string | undefined, studentIds: readonly string[]) => {
    const run: Scenario = { ...authored, ...solution }
    const shared = { origin: authored, isPreset: false, scenario: run, protocolVersion: 1, checksum: 'AAAA' }
    const text = createSubmissionLink(createShareLink(shared, protocol), { name: 'Ana', why: '', id })
    return gradeGoalSubmission({ kind: 'goal', title: '', part }, { studentIds, texts: [{ name: '', text }] })
  }
  return { exercise, protocol, derive, grade }
}
