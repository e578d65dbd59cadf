import * as v from 'valibot'
import { practiceAssignmentSchema, type PracticeAssignment } from './assignment.ts'

export const formatPracticeFile = (assignment: PracticeAssignment): string =>
  `${JSON.stringify({ practice: 1, ...assignment, kind: undefined }, null, 2)}\n`

/** Reads an assignment file. Throws an `Error` that names the file and the invalid field. */
export function parsePracticeFile(text: string, fileName: string): PracticeAssignment {
  const file = v.safeParse(v.pipe(v.string(), v.parseJson(), v.looseObject({ practice: v.number() })), text.trim())
  if (!file.success)
    throw new Error(`${fileName} is not a practice assignment file. Save the assignment again from its page.`)
  const { practice: version, ...fields } = file.output
  if (version !== 1)
    throw new Error(
      `${fileName} has format ${version}, but this version of Faultline reads format 1. Update Faultline.`,
    )
  const result = v.safeParse(practiceAssignmentSchema, fields)
  if (result.success) return result.output
  const [issue] = result.issues
  throw new Error(`${fileName}: “${v.getDotPath(issue) ?? ''}” is not valid. ${issue.message}`)
}
