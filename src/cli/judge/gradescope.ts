import * as v from 'valibot'
import type { SubmissionResult } from '#grading/submission.ts'
import { UsageError } from '../shared/command.ts'
import { printError } from '../shared/output.ts'
import { readJsonFile } from '../shared/input.ts'
import { roundPoints } from './gradebook.ts'

/** Builds Gradescope's `results.json`. See https://gradescope-autograders.readthedocs.io/en/latest/specs/. */

const MAX_METADATA_BYTES = 200_000_000

const id = v.nullish(v.union([v.string(), v.number()]))
const metadataSchema = v.object({ users: v.array(v.object({ email: id, sid: id })) })

/** Returns the email addresses and student numbers in `submission_metadata.json`. Throws `UsageError`. */
export function readStudentIds(file: string): readonly string[] {
  const metadata = v.safeParse(metadataSchema, readJsonFile(file, 'Gradescope’s metadata', MAX_METADATA_BYTES))
  if (!metadata.success) throw new UsageError(`${file} has no list of users. Pass submission_metadata.json.`)
  return metadata.output.users.flatMap(({ email, sid }) => [email, sid].filter(Boolean).map(String))
}

/** The results if the grader is set up wrongly. The error goes to the lecturer only, since it may contain the seed. */
export const setupErrorResults = {
  score: 0,
  output: 'The submission could not be graded, because the autograder failed. Tell your lecturer.',
  stdout_visibility: 'hidden',
  tests: [],
}

interface GradescopeInput {
  /** The result that earns the points. */
  readonly scored: SubmissionResult
  /** If set, students see nothing of `scored` until the grades are published. */
  readonly isHidden: boolean
  /** The result of the public tests, if those of `scored` are hidden. */
  readonly visible: SubmissionResult | undefined
  /** One sentence for each file that could not be read. */
  readonly problems: readonly string[]
  readonly maxPoints: number
  readonly siteUrl: string | undefined
}

export function buildGradescopeResults({ scored, isHidden, visible, problems, maxPoints, siteUrl }: GradescopeInput) {
  const describe = ({ summary, score }: SubmissionResult) =>
    score === null ? `${summary}\nThis score is not final: your lecturer must grade the submission.` : summary
  const formatLink = (link: string) =>
    siteUrl === undefined
      ? `To open this run, add this to Faultline’s address: ${link}`
      : `Open this run: ${siteUrl}${link}`
  const listTests = (result: SubmissionResult, prefix: string, visibility: string, points: number) =>
    result.requirements.map(({ title, weight, score, feedback, link }) => ({
      name: prefix + title,
      ...(points > 0 && {
        score: roundPoints((score ?? 0) * weight * points),
        max_score: roundPoints(weight * points),
      }),
      status: score === 1 ? 'passed' : 'failed',
      output: link && score !== 1 ? `${feedback}\n\n${formatLink(link)}` : feedback,
      visibility,
    }))
  // A submission that was not tested has no hidden result, and the student must learn of the problem now.
  const hides = isHidden && scored.status !== 'missing' && scored.status !== 'unreadable'
  const output = hides
    ? [...(visible ? [`Public tests: ${describe(visible)}`] : []), 'Your score is shown when the grades are published.']
    : [describe(scored)]
  const remarks = [
    ...(scored.score === null ? [`Not graded: ${scored.summary}`] : []),
    ...scored.flags.map(({ text }) => text),
  ]
  for (const remark of remarks) printError(remark)
  const tests = hides
    ? [
        ...(visible ? listTests(visible, 'Public: ', 'visible', 0) : []),
        { name: 'Summary', output: describe(scored), visibility: 'after_published' },
        ...listTests(scored, '', 'after_published', maxPoints),
      ]
    : listTests(scored, '', 'visible', maxPoints)
  return {
    score: roundPoints((scored.score ?? 0) * maxPoints),
    output: [...output, ...problems].join('\n'),
    output_format: 'text',
    test_output_format: 'text',
    stdout_visibility: 'hidden',
    extra_data: { status: scored.status, flags: scored.flags, fingerprint: scored.fingerprint },
    tests,
  }
}
