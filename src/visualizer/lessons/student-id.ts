import { normalizeStudentId } from '#engine/lib/student-id.ts'
import type { SubmissionResult } from './submission.ts'

/**
 * Compares the id that a variant was derived from with the ids that the LMS has for the student, and records it in
 * `result`. An answer for another id earns no points: it is `not-graded`, because only a person can tell a typo from a
 * classmate's id. If the LMS has no comparable id, the result keeps its score and is flagged.
 */
export function checkVariantStudentId(
  result: SubmissionResult,
  typedId: string,
  studentIds: readonly string[],
): SubmissionResult {
  const typed = normalizeStudentId(typedId)
  const known = studentIds.map(normalizeStudentId).filter((id) => id !== '')
  const checked = { ...result, typedStudentId: typedId }
  if (known.some((id) => id === typed || getLogin(id) === typed || id === getLogin(typed))) return checked
  const comparable = known.filter((id) => isComparable(typed, id))
  if (comparable.length === 0) {
    const flag = {
      kind: 'unverified-student-id',
      text: `The answer is for the id “${typed}”. There is no id of this kind to compare it with.`,
    } as const
    return { ...checked, flags: [...result.flags, flag] }
  }
  const text = `The answer is for the id “${typed}”, but this student has the id ${comparable.map((id) => `“${id}”`).join(', ')}. It may be a classmate’s answer.`
  const flagged = { ...checked, flags: [...result.flags, { kind: 'other-student-id', text } as const] }
  if (!result.score) return flagged
  const summary = `Not graded, because the answer is for the id “${typed}”. With that id, it would score ${Math.round(100 * result.score)}%.`
  return { ...flagged, status: 'not-graded', score: null, summary, requirements: [] }
}

/** Returns the part of an email address before the `@`, which is often the student's login. */
const getLogin = (id: string): string | undefined => id.split('@')[0]

/** Returns false if `id` is of another kind than `typed`, such as the LMS's own number instead of a student number. */
function isComparable(typed: string, id: string): boolean {
  if (typed.includes('@')) return id.includes('@')
  if (/^\d+$/.test(typed)) return /^\d+$/.test(id) && id.length === typed.length
  return !/^\d+$/.test(id)
}
