import { untrustedInputLimits } from '../../core/engine/scenario/input-limits.ts'
import { readLinkHeader, unwrapLinkBody } from './envelope.ts'
import { ShareLinkError } from './error.ts'

const LINK_START = /(?:#|%23)([A-Z][\w-]{8,})/g
/** Matches a line break that a mail client inserted into a long URL, and captures the continuation. */
const LINE_WRAP = /^=?[ \t]*\r?\n[> \t]*([\w-]+)/
/** Matches the markup between a hyperlink's target and its identical text, in HTML, Markdown or mail. */
const HYPERLINK_GAP = /^"?[ \t]*(?:>|\]\(|<)[^\n]*$/

/** A link fragment (from `#`), labelled with the rest of its line, which is often a student's name. */
export interface PastedShareLink {
  readonly link: string
  readonly label: string
}

/** Finds all share links in pasted text, including damaged ones. */
export function findShareLinks(text: string): readonly PastedShareLink[] {
  const found: { readonly link: string; readonly from: number; readonly to: number }[] = []
  for (const match of text.matchAll(LINK_START)) {
    const last = found.at(-1)
    if (last && match.index < last.to) continue
    const next = rejoinLink(match[1] ?? '', text, match.index + match[0].length)
    const isRepeat = last?.link === next.link && HYPERLINK_GAP.test(text.slice(last.to, match.index))
    if (isRepeat) found.pop()
    found.push({ ...next, from: match.index })
  }
  return found.map(({ link, from, to }, i) => {
    const before = text.slice(found[i - 1]?.to ?? 0, from)
    const next = found[i + 1]
    const after = text.slice(to, next?.from)
    const newline = after.indexOf('\n')
    // Text before the next link on the same line belongs to that link.
    const rest = newline >= 0 ? after.slice(0, newline) : next ? '' : after
    return { link, label: extractLabel(before.slice(before.lastIndexOf('\n') + 1), rest) }
  })
}

const MAX_LABEL_LENGTH = 100
const LABEL_SCAN_CHARS = 1000

/** Returns the text around a link, without the link's base URL and table separators. */
const extractLabel = (before: string, after: string): string =>
  `${before.slice(-LABEL_SCAN_CHARS).replace(/[^\s"'<>(;,|]*$/, '')} ${after.slice(0, LABEL_SCAN_CHARS)}`
    .replaceAll(/[\s"'<>()[\];,|]+/g, ' ')
    .trim()
    .slice(0, MAX_LABEL_LENGTH)

/** Removes trailing `-` and `_`, with which no valid link ends. */
const trimLinkEnd = (link: string): string => link.replace(/(?<![-_])[-_]+$/, '')

/** Rejoins a link that a mail client wrapped over several lines, if the result is a valid link. */
function rejoinLink(start: string, text: string, end: number): { readonly link: string; readonly to: number } {
  const unchanged = { link: `#${start}`, to: end }
  const length = (readLinkHeader(start.slice(1))?.totalChars ?? Infinity) + '#C'.length
  if (length > untrustedInputLimits.linkChars || unchanged.link.length === length) return unchanged
  let { link, to } = unchanged
  while (link.length < length) {
    const [gap, more] = LINE_WRAP.exec(text.slice(to, to + 400)) ?? []
    if (gap === undefined || more === undefined) return unchanged
    link += more
    to += gap.length
  }
  const joined = trimLinkEnd(link)
  return joined.length === length && isIntact(joined) ? { link: joined, to } : unchanged
}

function isIntact(link: string): boolean {
  try {
    unwrapLinkBody(link)
    return true
  } catch (error) {
    if (error instanceof ShareLinkError) return false
    throw error
  }
}
