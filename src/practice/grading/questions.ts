import { normalizeStudentId } from '#engine/lib/student-id.ts'
import { generateAssignedQuestions, type AssignedQuestion } from '#practice/assignments/question-sheets.ts'
import { loadQuestionType, type LoadedQuestionType } from '#practice/questions/question-registry.ts'
import type { PracticeAssignment } from './assignment.ts'

/** A text field cannot contain a line break, so no printed key has the questions of an online assignment. */
const ONLINE_SECRET = 'online\n'

/** Loads the pinned versions of the question types. Rejects if this version of Faultline lacks one. */
export const loadPinnedQuestionTypes = ({ types }: PracticeAssignment): Promise<LoadedQuestionType[]> =>
  Promise.all(
    types.map(async ({ id, version }) => {
      const loaded = await loadQuestionType(id, version)
      if (!loaded)
        throw new Error(
          `The assignment needs version ${version} of the questions “${id}”, which this copy of Faultline does not have. Reload the page or update Faultline.`,
        )
      return loaded
    }),
  )

/** Generates one student's questions. Submissions contain no seeds, so the result must never change. */
export const derivePracticeQuestions = (
  { title, questionsPerType, size }: PracticeAssignment,
  types: readonly LoadedQuestionType[],
  studentId: string,
): AssignedQuestion[] => [
  ...generateAssignedQuestions({
    name: title,
    secret: ONLINE_SECRET,
    types,
    questionsPerType,
    size,
    students: [normalizeStudentId(studentId)],
  }),
]

/** Returns a text that is equal for two assignments if they give every student the same questions. */
export const getAssignmentFingerprint = ({ title, types, questionsPerType, size }: PracticeAssignment): string =>
  JSON.stringify([
    title,
    questionsPerType,
    types.map(({ id, version }) => [id, version]),
    ...(size === 'exam' ? [size] : []),
  ])
