import { codePayload, type LinkPayload, type StudentDetails } from './codec/payload.ts'
import { unwrapLinkBody } from './envelope.ts'
import { toShareLinkError, ShareLinkError } from './error.ts'
import {
  encodeLinkBundle,
  decodeLinkBundle,
  type LinkBundle,
  decodeLinkBody,
  encodeVersionedLink,
} from './codec/bundle.ts'
import type { LinkOptions } from './speaker-notes.ts'

/** Encodes a run in link format A. Throws `ShareLinkError` if it is too large. */
export const encodeLinkFormatA = (document: LinkPayload): string =>
  encodeVersionedLink('A', (fields) => codePayload(fields, document))

/** Encodes a run in link format C if it has custom texts, which C compresses better, and otherwise in format A. */
export function encodeRunLink(document: LinkPayload, options?: LinkOptions): string {
  const { base, edits, stopsDiff, handedIn } = document
  const hasTexts = 'scenario' in base || edits.title !== undefined || edits.stops !== undefined || stopsDiff || handedIn
  return hasTexts ? encodeLinkBundle({ runs: [document] }, options) : encodeLinkFormatA(document)
}

/** Decodes a link to a run. Throws only `ShareLinkError`, whatever the input. */
export function decodeRunLink(text: string): LinkPayload {
  const { letter, body } = unwrapLinkBody(text)
  if (letter === 'D')
    throw new ShareLinkError('The link contains practice questions, not a run.', 'Open it in a new tab.')
  try {
    const { lecture, runs }: LinkBundle =
      letter === 'A' ? { runs: [decodeLinkBody(body, (fields) => codePayload(fields))] } : decodeLinkBundle(body)
    const [run] = runs
    if (run && lecture === undefined) return run
  } catch (error) {
    throw toShareLinkError(error)
  }
  throw new ShareLinkError('The link contains a lecture, not a run.', 'Open it in a new tab.')
}

/** Returns the link with the student's details added and its moment and view removed. Throws `ShareLinkError`. */
export function createSubmissionLink(link: string, handedIn: StudentDetails): string {
  const { moment: _, view: __, ...run } = decodeRunLink(link)
  return encodeRunLink({ ...run, handedIn })
}
