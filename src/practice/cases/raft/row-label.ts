/** The label of a row, such as `S1`, `Node 1(leader)` or `S2 (follower, term 3)`. */
import { NOTATION_NAME_PATTERN, NotationError, parseIntegerInRange, type NotationLine } from '../notation.ts'

export const MAX_TERM = 1e15

const ROLES = ['leader', 'follower', 'candidate']

/** The role and the term in a row's label. */
export interface ServerDetails {
  readonly role?: string
  readonly currentTerm?: number
}

const LABEL = new RegExp(String.raw`^(${NOTATION_NAME_PATTERN})(?: (\d+))? ?(?:\(([^()]*)\))? ?(:.*)$`, 'us')
const TERM = /^(?:current ?)?term ?[=:]? ?(.+)$/

/** Returns the line as a plain row, with `Node 1` as `Node1`, and the text in the label's parentheses. */
export function splitRowLabel(line: NotationLine): { readonly row: NotationLine; readonly details: string } {
  const [, name, number = '', details = '', rest] = LABEL.exec(line.text.replaceAll(/\s+/g, ' ')) ?? []
  return name === undefined ? { row: line, details } : { row: { ...line, text: name + number + rest }, details }
}

export function parseServerDetails(line: NotationLine): ServerDetails {
  const items = splitRowLabel(line).details.toLowerCase().split(/[,;]/)

  const details: ServerDetails = {}
  for (const item of items.map((text) => text.trim()).filter(Boolean)) {
    const detail = parseDetail(line, item)
    if (Object.keys(detail).some((key) => key in details))
      throw new NotationError(line.number, 'duplicate', 'A server has one role and one term.', `Remove '${item}'.`)
    Object.assign(details, detail)
  }
  return details
}

function parseDetail(line: NotationLine, item: string): ServerDetails {
  if (ROLES.includes(item)) return { role: item }

  const [, term] = TERM.exec(item) ?? []
  if (term !== undefined) return { currentTerm: parseIntegerInRange(line, term, 'The current term', 0, MAX_TERM) }

  const remedy = "Write a role or a term, as in 'S1 (leader, term 3): 1 2'. Name crashed servers in a line 'down S1'."
  throw new NotationError(line.number, 'syntax', `'${item}' is not a role or a term.`, remedy)
}

export function formatRowLabel({ name, role, currentTerm }: ServerDetails & { readonly name: string }): string {
  const details = [role, currentTerm !== undefined && `term ${currentTerm}`].filter(Boolean)
  return details.length === 0 ? name : `${name} (${details.join(', ')})`
}
