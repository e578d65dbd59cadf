import { gradeSubmission, type GradingAssignment } from '../grading/assignment.ts'
import { guessAssignment } from '../grading/lms/guess-assignment.ts'
import { readClassSubmissions } from '../grading/lms/read-class-files.ts'
import type { GradingOptions, StudentSubmission } from '../grading/submission.ts'
import { isSameJsonValue } from '../lib/is-same-json-value.ts'

/** The graders cache by the identity of the assignment, but every message carries a new copy. */
let lastAssignment: GradingAssignment | undefined

export const api = {
  async read(files: readonly { name: string; blob: Blob }[]) {
    const loading = files.map(async ({ name, blob }) => ({ name, bytes: new Uint8Array(await blob.arrayBuffer()) }))
    const submissions = readClassSubmissions(await Promise.all(loading))
    return { submissions, guess: await guessAssignment(submissions.rows) }
  },
  grade(assignment: GradingAssignment, submission: StudentSubmission, options: GradingOptions) {
    if (!lastAssignment || !isSameJsonValue(assignment, lastAssignment)) lastAssignment = assignment
    return gradeSubmission(lastAssignment, submission, options)
  },
}
