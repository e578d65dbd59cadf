import { codeLinkDocument, type LinkDocument, type SubmissionDetails } from './document.ts'
import { unwrapLinkBody } from './envelope.ts'
import { toLinkError, LinkError } from './error.ts'
import { encodeBundle, decodeBundle, type LinkBundle, decodeLinkBody, encodeLinkWith } from './bundle.ts'

/** Encodes a run in link format A. Throws `LinkError` if it is too large. */
export const encodeLinkFormatA = (document: LinkDocument): string =>
  encodeLinkWith('A', (fields) => codeLinkDocument(fields, document))

/** Encodes a run in link format C if it has custom texts, which C compresses better, and otherwise in format A. */
export function encodeRunLink(document: LinkDocument): string {
  const { base, edits, retold, handedIn } = document
  const hasTexts = 'scenario' in base || edits.title !== undefined || edits.stops !== undefined || retold || handedIn
  return hasTexts ? encodeBundle({ runs: [document] }) : encodeLinkFormatA(document)
}

/** Decodes a link to a run. Throws only `LinkError`, whatever the input. */
export function decodeRunLink(text: string): LinkDocument {
  const { letter, body } = unwrapLinkBody(text)
  if (letter === 'B') throw new LinkError('The link holds a trace, not a run.', 'Open it in a page of its own.')
  try {
    const { lecture, runs }: LinkBundle =
      letter === 'A' ? { runs: [decodeLinkBody(body, (fields) => codeLinkDocument(fields))] } : decodeBundle(body)
    const [run] = runs
    if (run && lecture === undefined) return run
  } catch (error) {
    throw toLinkError(error)
  }
  throw new LinkError('The link holds a lecture, not a run.', 'Open it in a page of its own.')
}

/** Returns the link with the student's details added and its moment removed. Throws `LinkError`. */
export function createSubmissionLink(link: string, handedIn: SubmissionDetails): string {
  const { moment: _, ...run } = decodeRunLink(link)
  return encodeRunLink({ ...run, handedIn })
}
