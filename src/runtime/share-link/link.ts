import { codeDocument, type LinkDocument, type HandedIn } from './document.ts'
import { unseal } from './envelope.ts'
import { inWords, LinkError } from './error.ts'
import { packParcel, unpackParcel, type LinkBundle, readWhole, written } from './bundle.ts'

/** Version A. Throws a `LinkError` for what is too large for any link. */
export const encodeLink = (document: LinkDocument): string => written('A', (fields) => codeDocument(fields, document))

/** In version C, which packs texts closely, if it has any; else in version A. */
export function encodeRun(document: LinkDocument): string {
  const { base, edits, retold, handedIn } = document
  const hasTexts = 'scenario' in base || edits.title !== undefined || edits.stops !== undefined || retold || handedIn
  return hasTexts ? packParcel({ runs: [document] }) : encodeLink(document)
}

/** Throws a `LinkError`, and nothing else, for whatever is no link to a run. */
export function decodeLink(text: string): LinkDocument {
  const { letter, body } = unseal(text)
  if (letter === 'B') throw new LinkError('The link holds a trace, not a run.', 'Open it in a page of its own.')
  try {
    const { lecture, runs }: LinkBundle =
      letter === 'A' ? { runs: [readWhole(body, (fields) => codeDocument(fields))] } : unpackParcel(body)
    const [run] = runs
    if (run && lecture === undefined) return run
  } catch (error) {
    throw inWords(error)
  }
  throw new LinkError('The link holds a lecture, not a run.', 'Open it in a page of its own.')
}

/** The run of a link, from its beginning, with whose answer it is. Throws a `LinkError`. */
export function handIn(link: string, handedIn: HandedIn): string {
  const { moment: _, ...run } = decodeLink(link)
  return encodeRun({ ...run, handedIn })
}
