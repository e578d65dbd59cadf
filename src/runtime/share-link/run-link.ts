import {
  encodeOrDecodeLinkPayload,
  type ShareLinkPayload,
  type StudentNameAndExplanation,
} from './link-payload-codec.ts'
import { unwrapShareLinkBody } from './envelope.ts'
import { toShareLinkError, ShareLinkError } from './error.ts'
import {
  encodeShareLinkBundle,
  decodeShareLinkBundle,
  type ShareLinkBundle,
  decodeShareLinkBody,
  encodeVersionedLink,
} from './link-bundle-codec.ts'

/** Encodes a run in link format A. Throws `ShareLinkError` if it is too large. */
export const encodeLinkFormatA = (document: ShareLinkPayload): string =>
  encodeVersionedLink('A', (fields) => encodeOrDecodeLinkPayload(fields, document))

/** Encodes a run in link format C if it has custom texts, which C compresses better, and otherwise in format A. */
export function encodeRunLink(document: ShareLinkPayload): string {
  const { base, edits, stopsDiff, handedIn } = document
  const hasTexts = 'scenario' in base || edits.title !== undefined || edits.stops !== undefined || stopsDiff || handedIn
  return hasTexts ? encodeShareLinkBundle({ runs: [document] }) : encodeLinkFormatA(document)
}

/** Decodes a link to a run. Throws only `ShareLinkError`, whatever the input. */
export function decodeRunLink(text: string): ShareLinkPayload {
  const { letter, body } = unwrapShareLinkBody(text)
  if (letter === 'D')
    throw new ShareLinkError('The link contains practice questions, not a run.', 'Open it in a new tab.')
  try {
    const { lecture, runs }: ShareLinkBundle =
      letter === 'A'
        ? { runs: [decodeShareLinkBody(body, (fields) => encodeOrDecodeLinkPayload(fields))] }
        : decodeShareLinkBundle(body)
    const [run] = runs
    if (run && lecture === undefined) return run
  } catch (error) {
    throw toShareLinkError(error)
  }
  throw new ShareLinkError('The link contains a lecture, not a run.', 'Open it in a new tab.')
}

/** Returns the link with the student's details added and its moment removed. Throws `ShareLinkError`. */
export function createSubmissionLink(link: string, handedIn: StudentNameAndExplanation): string {
  const { moment: _, ...run } = decodeRunLink(link)
  return encodeRunLink({ ...run, handedIn })
}
