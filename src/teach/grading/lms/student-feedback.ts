import { normalizeStudentId } from '#engine/lib/student-id.ts'
import { truncate } from '#engine/lib/truncate.ts'
import type { SubmissionResult } from '#visualizer/lessons/submission.ts'
import type { Authorship } from './authorship.ts'
import type { SubmissionRow } from './class-submissions.ts'
import { fractionToPoints } from './grading-scheme.ts'

const MAX_FEEDBACK_CHARS = 2500
/** Excel cuts off a cell at 32,767 characters. */
const MAX_LINK_CHARS = 8000

/** Returns the name and the id that the student typed, if they are another student's. */
export function listForeignIdentities({ result, submission }: SubmissionRow, { nameOwners }: Authorship): string[] {
  const { typedName = '', typedStudentId = '' } = result ?? {}
  const isOwnName = nameOwners.length === 0
  const isOwnId = submission.studentIds.some((id) => normalizeStudentId(id) === normalizeStudentId(typedStudentId))
  return [isOwnName ? '' : typedName, isOwnId ? '' : typedStudentId].filter((text) => text.length > 2)
}

/** Writes the feedback for a student. `hidden` are the names and ids that must not appear in it. */
export function formatFeedback(
  row: SubmissionRow,
  result: SubmissionResult,
  hidden: readonly string[],
  maxPoints: number,
  siteUrl?: string,
): string {
  const clean = (text: string): string =>
    truncate(
      hidden.reduce((rest, name) => rest.replaceAll(name, '…'), text),
      MAX_FEEDBACK_CHARS,
    )
  const summary = clean(result.summary)
  const requirements = result.requirements.flatMap(({ title, score, weight, feedback, link }) => {
    const points = score === null ? '?' : fractionToPoints(score * weight, maxPoints)
    const heading = `${title} (${points}/${fractionToPoints(weight, maxPoints)} points).`
    const isLinked =
      siteUrl !== undefined &&
      link !== undefined &&
      score !== 1 &&
      link !== result.link &&
      link.length <= MAX_LINK_CHARS
    const details = result.summary.includes(feedback) ? '' : feedback
    const isNeeded = result.requirements.length > 1 || details !== ''
    return [...(isNeeded ? [clean(`${heading} ${details}`.trim())] : []), ...(isLinked ? [siteUrl + link] : [])]
  })
  return [
    result.score === null ? `Not graded automatically. ${summary}` : summary,
    ...requirements,
    ...row.problems.filter((problem) => !result.summary.includes(problem)).map(clean),
  ].join('\n')
}
