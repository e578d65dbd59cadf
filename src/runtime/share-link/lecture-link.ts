import { parseLecture, type Lecture } from '../lecture/lecture.ts'
import { unwrapLinkBody } from './envelope.ts'
import { REMEDY_COPY_AGAIN, toLinkError, LinkError } from './error.ts'
import { decodeRunLink, encodeRunLink } from './run-link.ts'
import { startsWithLecture, encodeBundle, decodeBundle } from './bundle.ts'
import { isRecord } from '../../core/engine/errors.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { LinkDocument } from './document.ts'
import { withoutAnswers } from './stop-diff.ts'

/** Encodes a lecture as a link. Throws `LinkError` if it is too large or contains an invalid run link. */
export function encodeLecture(lecture: Lecture): string {
  const runs = lecture.parts.flatMap(({ run }) => (run === undefined ? [] : [decodeRunLink(run)]))
  // The runs are stored after the lecture, in the order of their parts.
  const parts = lecture.parts.map((part) => (part.run === undefined ? part : { ...part, run: '' }))
  return encodeBundle({ lecture: { ...lecture, parts }, runs })
}

/** Decodes a link to a lecture. Throws only `LinkError`, whatever the input. */
export function decodeLecture(text: string): Lecture {
  const steps = decodeLectureInSteps(text)
  for (;;) {
    const step = steps.next()
    if (step.done) return step.value
  }
}

/** Decodes a lecture incrementally, yielding its progress (0 to 1) before each run. */
export function* decodeLectureInSteps(text: string): Generator<number, Lecture> {
  const { letter, body } = unwrapLinkBody(text)
  try {
    const { lecture, runs } = letter === 'C' ? decodeBundle(body) : { runs: [] }
    if (lecture === undefined) throw new LinkError('The link holds no lecture.', 'Open it in a page of its own.')
    const parsed = parseLecture(lecture)
    const links: string[] = []
    if (parsed.parts.filter(({ run }) => run !== undefined).length !== runs.length) {
      throw new LinkError('The link holds a lecture without all of its runs.', REMEDY_COPY_AGAIN)
    }
    for (const run of runs) {
      yield links.length / runs.length
      links.push(encodeRunLink(run))
    }
    const parts = parsed.parts.map((part) => ({
      ...part,
      ...(part.run !== undefined && { run: links.shift() }),
    }))
    return parseLecture({ ...parsed, parts })
  } catch (error) {
    throw toLinkError(error)
  }
}

export function isLectureLink(text: string): boolean {
  try {
    const { letter, body } = unwrapLinkBody(text)
    return letter === 'C' && startsWithLecture(body)
  } catch {
    return false
  }
}

/**
 * Returns the students' copy of a lecture: without speaker notes, timings and votes, and without the answers in its
 * custom runs. Throws `LinkError` if a run link is invalid.
 */
export function toAudienceLecture(lecture: Lecture): Lecture {
  const parts = lecture.parts.map((part) => {
    const { note: _, minutes: __, votes: ___, ...publicPart } = part
    return publicPart.run === undefined
      ? publicPart
      : { ...publicPart, run: encodeRunLink(toAudienceRun(decodeRunLink(publicPart.run))) }
  })
  return { ...lecture, parts }
}

/** Removes the speaker notes, correct answers and explanations from a link document. */
export function toAudienceRun(run: LinkDocument): LinkDocument {
  const { base, edits, retold } = run
  return {
    ...run,
    ...('scenario' in base && { base: { scenario: withoutSolutions(base.scenario) as Scenario } }),
    edits: withoutStopAnswers(edits),
    ...(retold && { retold: { ...withoutAnswers(retold), isForAudience: true } }),
  }
}

const withoutStopAnswers = <T extends object>(part: T): T =>
  'stops' in part ? { ...part, stops: withoutAnswers(part.stops) } : part

/** Removes the answers and lesson notes from a scenario or a variant's patch, including nested variants. */
function withoutSolutions(part: object): object {
  const { lesson, variants, ...rest }: Readonly<Record<string, unknown>> = { ...withoutStopAnswers(part) }
  const { notes: _, ...publicLesson } = isRecord(lesson) ? lesson : {}
  return {
    ...rest,
    ...(lesson !== undefined && { lesson: isRecord(lesson) ? publicLesson : lesson }),
    ...(Array.isArray(variants) && {
      variants: variants.map((variant: { patch: object }) => ({ ...variant, patch: withoutSolutions(variant.patch) })),
    }),
  }
}
