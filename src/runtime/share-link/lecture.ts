import { parseLecture, type Lecture } from '../lecture/lecture.ts'
import { unseal } from './envelope.ts'
import { copyAgain, inWords, LinkError } from './error.ts'
import { decodeLink, encodeRun } from './link.ts'
import { startsWithLecture, packParcel, unpackParcel } from './bundle.ts'
import { isRecord } from '../../core/engine/errors.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { LinkDocument } from './document.ts'
import { withoutAnswers } from './stop-diff.ts'

/** Throws a `LinkError` for what is too large for any link, or holds a run that is none. */
export function encodeLecture(lecture: Lecture): string {
  const runs = lecture.parts.flatMap(({ run }) => (run === undefined ? [] : [decodeLink(run)]))
  // Their runs follow it, in the same order.
  const parts = lecture.parts.map((part) => (part.run === undefined ? part : { ...part, run: '' }))
  return packParcel({ lecture: { ...lecture, parts }, runs })
}

/** Throws a `LinkError`, and nothing else, for whatever is no link to a lecture. */
export function decodeLecture(text: string): Lecture {
  const steps = decodeLectureInSteps(text)
  for (;;) {
    const step = steps.next()
    if (step.done) return step.value
  }
}

/** The same as `decodeLecture`, but yields before each run, with the fraction of the runs that is done. */
export function* decodeLectureInSteps(text: string): Generator<number, Lecture> {
  const { letter, body } = unseal(text)
  try {
    const { lecture, runs } = letter === 'C' ? unpackParcel(body) : { runs: [] }
    if (lecture === undefined) throw new LinkError('The link holds no lecture.', 'Open it in a page of its own.')
    const read = parseLecture(lecture)
    const links: string[] = []
    if (read.parts.filter(({ run }) => run !== undefined).length !== runs.length) {
      throw new LinkError('The link holds a lecture without all of its runs.', copyAgain)
    }
    for (const run of runs) {
      yield links.length / runs.length
      links.push(encodeRun(run))
    }
    const parts = read.parts.map((part) => ({
      ...part,
      ...(part.run !== undefined && { run: links.shift() }),
    }))
    return parseLecture({ ...read, parts })
  } catch (error) {
    throw inWords(error)
  }
}

/** Whether a link is to a lecture; one that came to harm is none. */
export function isLectureLink(text: string): boolean {
  try {
    const { letter, body } = unseal(text)
    return letter === 'C' && startsWithLecture(body)
  } catch {
    return false
  }
}

/**
 * A lecture as those who hear it may have it: without what is said to whoever gives it, and in runs of its own without right answers
 * and reasons. Throws a `LinkError` for a run that is none.
 */
export function forAudience(lecture: Lecture): Lecture {
  const parts = lecture.parts.map((part) => {
    const { note: _, minutes: __, votes: ___, ...told } = part
    return told.run === undefined ? told : { ...told, run: encodeRun(unanswered(decodeLink(told.run))) }
  })
  return { ...lecture, parts }
}

/** One run in the same way. */
export function unanswered(run: LinkDocument): LinkDocument {
  const { base, edits, retold } = run
  return {
    ...run,
    ...('scenario' in base && { base: { scenario: silent(base.scenario) as Scenario } }),
    edits: withoutStopsOf(edits),
    ...(retold && { retold: { ...withoutAnswers(retold), isForAudience: true } }),
  }
}

const withoutStopsOf = <T extends object>(part: T): T =>
  'stops' in part ? { ...part, stops: withoutAnswers(part.stops) } : part

/** A scenario, or the patch of a variant. */
function silent(part: object): object {
  const { lesson, variants, ...rest }: Readonly<Record<string, unknown>> = { ...withoutStopsOf(part) }
  const { notes: _, ...told } = isRecord(lesson) ? lesson : {}
  return {
    ...rest,
    ...(lesson !== undefined && { lesson: isRecord(lesson) ? told : lesson }),
    ...(Array.isArray(variants) && {
      variants: variants.map((variant: { patch: object }) => ({ ...variant, patch: silent(variant.patch) })),
    }),
  }
}
