import * as v from 'valibot'
import { stopSchema, type Stop } from '../../core/engine/scenario.ts'
import { LinkError } from '../share-link/error.ts'
import { toAudienceRun } from '../share-link/lecture-link.ts'
import { decodeRunLink, encodeRunLink } from '../share-link/run-link.ts'
import { withoutAnswers } from '../share-link/stop-diff.ts'
import { hashToUint32 } from './room-code.ts'

/** Returns a hash of a question and its options, which stays the same as long as their text does. */
export const hashQuestion = ({ ask, options = [] }: Stop): number =>
  hashToUint32(JSON.stringify([ask, options.map(({ say }) => say)]))

/** Returns the students' version of a run link, without the moment, speaker notes and custom answers. */
export function createAudienceLink(link: string): string {
  const { moment: _, ...run } = decodeRunLink(link)
  return encodeRunLink(toAudienceRun(run))
}

/**
 * Returns a link whose only stop is `stop`, so that a phone can show the question without simulating the run. The
 * answer is included only if `isClosed`. `part` must come from `createAudienceLink`.
 */
export function createQuestionLink(part: string, stop: Stop, isClosed: boolean): string {
  const { retold: _, ...run } = decodeRunLink(part)
  const { note: __, ...publicStop } = stop
  return encodeRunLink({ ...run, edits: { ...run.edits, stops: [isClosed ? publicStop : withoutAnswers(publicStop)] } })
}

/** Returns the question in a link, or `undefined` if the link is invalid or has none. */
export function decodeQuestionLink(link: string): Stop | undefined {
  try {
    const { success, output } = v.safeParse(stopSchema, decodeRunLink(link).edits.stops?.[0])
    return success && output.ask !== undefined && output.options ? output : undefined
  } catch (error) {
    if (error instanceof LinkError) return undefined
    throw error
  }
}
