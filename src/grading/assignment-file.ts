import { resolveNamesInLecture } from '#content/names.ts'
import { codingChallenges, findChallenge } from '#content/challenges/registry.ts'
import { loadScenario } from '#content/scenario-registry.ts'
import { formatValueForError, isRecord, ScenarioError } from '#core/engine/scenario/errors.ts'
import { parseJsonSource } from '#core/history/json/scanner.ts'
import { prettyPrintJson } from '#lib/format-json.ts'
import { isSameJsonValue } from '#lib/json-equality.ts'
import { formatChallengeFile, parseChallengeFile } from '#runtime/program-tests/challenge-file.ts'
import { parseLecture, type Lecture } from '#runtime/lecture/schema.ts'
import { findShareLinks } from '#runtime/link/pasted-links.ts'
import { decodeLectureLink } from '#runtime/link/lecture-link.ts'
import type { GradingAssignment } from './assignment.ts'
import type { GoalAssignment } from './goal/grader.ts'
import { formatPracticeFile, parsePracticeFile } from './practice/assignment-file.ts'
import { decodePracticeLink } from './practice/link.ts'

/**
 * Reads the assignments in a lecture (one for each part with a goal), a challenge file or a practice assignment. The
 * text is JSON or contains a link. The list is never empty. Rejects with an error that says what is wrong.
 */
export async function parseGradingAssignments(text: string, fileName: string): Promise<GradingAssignment[]> {
  const link = /^\s*\{/.test(text) ? undefined : findShareLinks(text)[0]?.link
  if (link?.startsWith('#D')) {
    const payload = decodePracticeLink(link)
    if (payload.kind === 'assignment') return [payload.assignment]
    throw new ScenarioError(fileName, 'a link to a student’s answers', 'a link to the assignment')
  }
  if (link !== undefined) return listExercises(decodeLectureLink(link), fileName)
  const json = parseJsonSource({ name: fileName, text: text.replace(/^\uFEFF/, ''), firstLine: 1 })
  const fields = isRecord(json) ? json : {}
  if ('practice' in fields) return [parsePracticeFile(text, fileName)]
  if ('lecture' in fields) return listExercises(parseLecture(resolveNamesInLecture(json)), fileName)
  const { builtInChallenge } = fields
  const builtIn = typeof builtInChallenge === 'string' ? findChallenge(builtInChallenge) : undefined
  const challenge = 'challenge' in fields ? parseChallengeFile(text, fileName) : builtIn
  if (challenge) return [{ kind: 'challenge', title: challenge.title, challenge }]
  if ('builtInChallenge' in fields)
    throw new ScenarioError(fileName, formatValueForError(builtInChallenge), 'the name of a built-in challenge')
  throw new ScenarioError(fileName, 'no assignment', 'a lecture, a challenge or a practice assignment')
}

/** Returns one assignment for each part of a lecture that has a goal. */
export function listLectureExercises({ title, parts }: Lecture): GoalAssignment[] {
  const exercises = parts.filter(({ goal }) => goal)
  return exercises.map((part) => {
    const partNumber = parts.indexOf(part) + 1
    const numbered = title === '' ? `Part ${partNumber}` : `${title}, part ${partNumber}`
    return { kind: 'goal', title: exercises.length > 1 ? numbered : title, part, partNumber }
  })
}

async function listExercises(lecture: Lecture, fileName: string): Promise<GradingAssignment[]> {
  const exercises = listLectureExercises(lecture)
  if (exercises.length === 0) throw new ScenarioError(fileName, 'a lecture without an exercise', 'a part with a goal')
  // Report an unknown scenario once, instead of for every submission.
  for (const { part } of exercises) if (part.scenario !== undefined) await loadScenario(part.scenario)
  return exercises
}

/** Formats an assignment as a file that `parseGradingAssignments` accepts. */
export function formatAssignmentFile(assignment: GradingAssignment): string {
  switch (assignment.kind) {
    case 'goal':
      return prettyPrintJson({ lecture: 1, title: assignment.title, parts: [assignment.part] } satisfies Lecture)
    case 'practice':
      return formatPracticeFile(assignment)
    case 'challenge':
      // A challenge file would open as a custom challenge, and reject the links to programs for the built-in one.
      return codingChallenges.some((challenge) => isSameJsonValue(challenge, assignment.challenge))
        ? prettyPrintJson({ builtInChallenge: assignment.challenge.id })
        : formatChallengeFile(assignment.challenge)
  }
}
